using System.Runtime.InteropServices;
using ProductPlatform.Messaging.Contracts;

namespace Main.Api.Visits;

/// <summary>Adds up visits in memory until <see cref="VisitPublisher"/> takes them.</summary>
internal sealed class VisitTally(TimeProvider time)
{
    /// <summary>Reports of further products are dropped until the sums are taken.</summary>
    internal const int MaxProducts = 50_000;

    /// <summary>Searches for further texts count without their text.</summary>
    internal const int MaxTexts = 2000;

    private readonly Lock _lock = new();
    private Dictionary<(DateOnly Day, int Id), (int Views, int Clicks)> _products = [];
    private Dictionary<(DateOnly Day, string? Text, bool Found), int> _searches = [];

    /// <param name="visit">A search must have a text of <see cref="SearchedText"/>.</param>
    internal void Add(Visit visit)
    {
        var day = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        lock (_lock)
        {
            if (visit.Kind == VisitKind.Search)
                AddSearch(day, visit);
            else
                AddProduct(day, visit);
        }
    }

    /// <summary>Returns the sums of each day, and starts again.</summary>
    internal List<VisitsCounted> Take()
    {
        lock (_lock)
        {
            var products = _products.ToLookup(sum => sum.Key.Day, sum => new CountedProduct(sum.Key.Id, sum.Value.Views, sum.Value.Clicks));
            var searches = _searches.ToLookup(sum => sum.Key.Day, sum => new CountedSearch(sum.Key.Text, sum.Key.Found, sum.Value));
            _products = [];
            _searches = [];
            var days = products.Select(day => day.Key).Union(searches.Select(day => day.Key));
            return [.. days.Select(day => new VisitsCounted(day, [.. products[day]], [.. searches[day]]))];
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
        CollectionsMarshal.GetValueRefOrAddDefault(_searches, (day, hasRoom ? visit.Text : null, visit.Found), out _)++;
    }
}
