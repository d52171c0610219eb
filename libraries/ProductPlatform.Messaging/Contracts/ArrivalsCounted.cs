using System.Text.Json;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <param name="Source">A host name; empty if the browser named no site; null for the hosts that exceeded a limit.</param>
public sealed record CountedSource(string? Source, int Arrivals);

/// <param name="Campaign">Null for the campaigns that exceeded a limit.</param>
public sealed record CountedCampaign(string? Campaign, int Arrivals);

/// <summary>Where the visitors of one process have come from since its last event. The receiver adds it to the sums of the shop's day.</summary>
public sealed record ArrivalsCounted(DateOnly Day, IReadOnlyList<CountedSource> Sources) : IIncomingEvent<ArrivalsCounted>
{
    /// <summary>The longest name that DNS allows.</summary>
    public const int MaxSourceLength = 253;

    /// <summary>With the longest names, an event stays below the size that consumers accept.</summary>
    private const int MaxSources = 200;
    private const int MaxCampaigns = 80;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>These arrivals are also among the sources, so a worker that ignores this member has the right sum.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<CountedCampaign>? Campaigns { get; init; }

    int IIncomingEvent.ProductId => 0;

    public static bool IsSource(string text) =>
        text.Length <= MaxSourceLength
        && text.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character is '.' or '-' or '_');

    public static string Exchange => Topology.ArrivalExchange;

    public static ArrivalsCounted? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.ArrivalsCounted)
            return null;

        try
        {
            var arrivals = message.ReadObject().Deserialize<ArrivalsCounted>(Json)!;
            if (arrivals.Campaigns?.All(IsValid) == false)
            {
                throw new InvalidMessageException(
                    "Each of 'campaigns' needs a positive number, and null or a text of up to 100 characters."
                );
            }

            return arrivals.Sources.All(sum => sum is { Arrivals: > 0 } && IsSource(sum.Source ?? ""))
                ? arrivals
                : throw new InvalidMessageException(
                    "Each of 'sources' needs a positive number, and a 'source' that is a host name in lower case, empty or null."
                );
        }
        catch (JsonException)
        {
            throw new InvalidMessageException("'day', 'sources' or one of their members is missing or has the wrong type.");
        }
    }

    /// <summary>Divides the sums into events that fit into a message each.</summary>
    public IEnumerable<ArrivalsCounted> Split() =>
        [
            .. Sources.Chunk(MaxSources).Select(part => new ArrivalsCounted(Day, part)),
            .. (Campaigns ?? []).Chunk(MaxCampaigns).Select(part => new ArrivalsCounted(Day, []) { Campaigns = part }),
        ];

    private static bool IsValid(CountedCampaign? sum) =>
        sum is { Arrivals: > 0, Campaign: not "" } && UnicodeText.Length(sum.Campaign ?? "") <= VisitsCounted.MaxTextLength;
}
