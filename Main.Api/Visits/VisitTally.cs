using System.Runtime.InteropServices;
using Main.Data.Visits;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Web.Visits;

namespace Main.Api.Visits;

/// <summary>Adds up visits in memory until <see cref="VisitPublisher"/> takes them.</summary>
internal sealed class VisitTally(TimeProvider time)
{
    /// <summary>Reports of further products are dropped until the sums are taken.</summary>
    internal const int MaxProducts = 50_000;

    /// <summary>Searches for further texts count without their text, and arrivals from further hosts or campaigns without their name.</summary>
    internal const int MaxTexts = 2000;

    private readonly Lock _lock = new();
    private Dictionary<(DateOnly Day, int Id), (int Views, int Clicks)> _products = [];
    private Dictionary<(DateOnly Day, string? Text, bool Found), (int Searches, int Similar)> _searches = [];
    private Dictionary<(DateOnly Day, string? Source), int> _arrivals = [];
    private Dictionary<(DateOnly Day, string? Campaign), int> _campaigns = [];

    /// <param name="visit">A search must have a text of <see cref="SearchedText"/>, and an arrival one of <see cref="ArrivalSource"/>.</param>
    internal void Add(Visit visit, ShopCalendar calendar)
    {
        var day = calendar.GetToday(time);
        lock (_lock)
        {
            if (visit.Kind == VisitKind.Search)
                AddSearch(day, visit);
            else if (visit.Kind == VisitKind.Arrival)
                AddArrival(day, visit);
            else
                AddProduct(day, visit);
        }
    }

    /// <summary>Returns the sums of each day, and starts again.</summary>
    internal VisitSums Take()
    {
        lock (_lock)
        {
            var products = _products.ToLookup(sum => sum.Key.Day, sum => new CountedProduct(sum.Key.Id, sum.Value.Views, sum.Value.Clicks));
            var searches = _searches.ToLookup(
                sum => sum.Key.Day,
                sum => new CountedSearch(sum.Key.Text, sum.Key.Found, sum.Value.Searches) { Similar = sum.Value.Similar }
            );
            var arrivals = _arrivals.ToLookup(sum => sum.Key.Day, sum => new CountedSource(sum.Key.Source, sum.Value));
            var campaigns = _campaigns.ToLookup(sum => sum.Key.Day, sum => new CountedCampaign(sum.Key.Campaign, sum.Value));
            _campaigns = [];
            _products = [];
            _searches = [];
            _arrivals = [];
            var days = products.Select(day => day.Key).Union(searches.Select(day => day.Key));
            return new VisitSums
            {
                Visits = [.. days.Select(day => new VisitsCounted(day, [.. products[day]], [.. searches[day]]))],
                Arrivals = [.. arrivals.Select(day => new ArrivalsCounted(day.Key, [.. day]) { Campaigns = [.. campaigns[day.Key]] })],
            };
        }
    }

    private void AddProduct(DateOnly day, Visit visit)
    {
        if (_products.Count >= MaxProducts && !_products.ContainsKey((day, visit.Product)))
            return;

        ref var sums = ref CollectionsMarshal.GetValueRefOrAddDefault(_products, (day, visit.Product), out _);
        if (visit.Kind == VisitKind.View)
            sums.Views++;
        else
            sums.Clicks++;
    }

    private void AddSearch(DateOnly day, Visit visit)
    {
        var hasRoom = _searches.Count < MaxTexts || _searches.ContainsKey((day, visit.Text, visit.Found));
        ref var sums = ref CollectionsMarshal.GetValueRefOrAddDefault(_searches, (day, hasRoom ? visit.Text : null, visit.Found), out _);
        sums.Searches++;
        if (visit.Similar)
            sums.Similar++;
    }

    private void AddArrival(DateOnly day, Visit visit)
    {
        Count(_arrivals, visit.Text);
        if (visit.Campaign is not null)
            Count(_campaigns, visit.Campaign);

        void Count(Dictionary<(DateOnly, string?), int> sums, string name)
        {
            var hasRoom = name.Length == 0 || sums.Count < MaxTexts || sums.ContainsKey((day, name));
            CollectionsMarshal.GetValueRefOrAddDefault(sums, (day, hasRoom ? name : null), out _)++;
        }
    }
}
