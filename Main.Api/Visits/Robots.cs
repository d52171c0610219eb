using System.Text.Json;
using System.Text.RegularExpressions;

namespace Main.Api.Visits;

/// <summary>Recognizes robots that run scripts and name themselves, and pages that a browser loads in advance.</summary>
internal static partial class Robots
{
    /// <summary>Longer than the name of any browser. It bounds the work of the patterns.</summary>
    private const int MaxLength = 1000;

    /// <summary>Robots that the list lacks.</summary>
    private static readonly string[] Further = ["gtmetrix", "lighthouse", @"\bptst\b", "slurp"];

    private static readonly Lazy<Regex> Known = new(ReadPatterns);

    /// <summary>Most reports come from a few versions of browsers, and comparing one with all patterns takes longer than the request.</summary>
    private static readonly Verdict?[] Recent = new Verdict[1024];

    internal static bool IsSender(HttpRequest request) =>
        request.Headers.ContainsKey("Sec-Purpose") || IsRobot(request.Headers.UserAgent.ToString());

    internal static bool IsRobot(string agent)
    {
        if (agent.Length > MaxLength)
            return true;

        ref var recent = ref Recent[(uint)agent.GetHashCode(StringComparison.Ordinal) % Recent.Length];
        if (recent is { } known && known.Agent == agent)
            return known.IsRobot;

        // The phones of Cubot are no bots.
        var isRobot =
            !HttpLibrary.IsMatch(agent) && Known.Value.IsMatch(agent.Replace("cubot", "phone", StringComparison.OrdinalIgnoreCase));
        recent = new Verdict(agent, isRobot);
        return isRobot;
    }

    private static Regex ReadPatterns()
    {
        using var file = typeof(Robots).Assembly.GetManifestResourceStream("robots.json")!;
        var patterns = JsonSerializer.Deserialize<string[]>(file)!.Concat(Further);
        return new Regex(string.Join('|', patterns), RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, TimeSpan.FromSeconds(5));
    }

    /// <summary>These run no scripts, so their reports come from a program that sends them on purpose, such as an owner's front end.</summary>
    [GeneratedRegex(
        @"^(?:curl|wget|httpie|postmanruntime|python|node|undici|axios|bun|deno|go-http-client|okhttp|java|apache-httpclient|guzzlehttp|ruby|dart)\b",
        RegexOptions.IgnoreCase,
        5000
    )]
    private static partial Regex HttpLibrary { get; }

    private sealed record Verdict(string Agent, bool IsRobot);
}
