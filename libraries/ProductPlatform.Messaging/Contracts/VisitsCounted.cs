using System.Text.Json;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <param name="Id">The ID of the product.</param>
public sealed record CountedProduct(int Id, int Views, int Clicks);

/// <param name="Text">Null for the searches whose texts exceeded a limit.</param>
public sealed record CountedSearch(string? Text, bool Found, int Searches)
{
    /// <summary>The number of these searches that have shown only similar products.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Similar { get; init; }
}

/// <summary>What the visitors of one process have done since its last event. The receiver adds it to the sums of the shop's day.</summary>
public sealed record VisitsCounted(DateOnly Day, IReadOnlyList<CountedProduct> Products, IReadOnlyList<CountedSearch> Searches)
    : IIncomingEvent<VisitsCounted>
{
    /// <summary>In Unicode code points.</summary>
    public const int MaxTextLength = 100;

    // With the longest values, each of the two lists has less than half of the size that consumers accept.
    private const int MaxProducts = 500;
    private const int MaxSearches = 60;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    int IIncomingEvent.ProductId => 0;

    public static string Exchange => Topology.VisitExchange;

    public static VisitsCounted? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.VisitsCounted)
            return null;

        try
        {
            var visits = message.ReadObject().Deserialize<VisitsCounted>(Json)!;
            if (!visits.Products.All(product => product is { Id: > 0, Views: >= 0, Clicks: >= 0 }))
                throw new InvalidMessageException("Each of 'products' needs a positive 'id', and no negative 'views' or 'clicks'.");
            if (!visits.Searches.All(search => search is { Searches: > 0 } && IsValidText(search.Text)))
            {
                throw new InvalidMessageException(
                    $"Each of 'searches' needs a positive number, and a 'text' of 1 to {MaxTextLength} characters or null."
                );
            }

            if (!visits.Searches.All(search => search.Similar >= 0 && search.Similar <= search.Searches))
                throw new InvalidMessageException("'similar' must be between 0 and the number of the searches.");

            return visits;
        }
        catch (JsonException)
        {
            throw new InvalidMessageException("'day', 'products', 'searches' or one of their members is missing or has the wrong type.");
        }
    }

    /// <summary>Divides the sums into events that fit into a message each. Without sums, there is none.</summary>
    public IEnumerable<VisitsCounted> Split()
    {
        var products = Products.Chunk(MaxProducts).ToList();
        var searches = Searches.Chunk(MaxSearches).ToList();
        return Enumerable
            .Range(0, Math.Max(products.Count, searches.Count))
            .Select(part => new VisitsCounted(Day, products.ElementAtOrDefault(part) ?? [], searches.ElementAtOrDefault(part) ?? []));
    }

    private static bool IsValidText(string? text) => text is null || UnicodeText.Length(text) is > 0 and <= MaxTextLength;
}
