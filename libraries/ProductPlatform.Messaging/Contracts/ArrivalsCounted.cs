using System.Text.Json;

namespace ProductPlatform.Messaging.Contracts;

/// <param name="Source">A host name; empty if the browser named no site; null for the hosts that exceeded a limit.</param>
public sealed record CountedSource(string? Source, int Arrivals);

/// <summary>Where the visitors of one process have come from since its last event. The receiver adds it to the sums of the day, in UTC.</summary>
public sealed record ArrivalsCounted(DateOnly Day, IReadOnlyList<CountedSource> Sources) : IIncomingEvent<ArrivalsCounted>
{
    /// <summary>The longest name that DNS allows.</summary>
    public const int MaxSourceLength = 253;

    /// <summary>With the longest names, an event stays below the size that consumers accept.</summary>
    private const int MaxSources = 200;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    int IIncomingEvent.ProductId => 0;

    public static bool IsSource(string text) =>
        text.Length <= MaxSourceLength
        && text.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character is '.' or '-' or '_');

    public static ArrivalsCounted? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.ArrivalsCounted)
            return null;

        try
        {
            var arrivals = message.ReadObject().Deserialize<ArrivalsCounted>(Json)!;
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
    public IEnumerable<ArrivalsCounted> Split() => Sources.Chunk(MaxSources).Select(part => this with { Sources = part });
}
