using System.Buffers;

namespace Main.Api.Visits;

/// <summary>Recognizes crawlers that run scripts and name themselves, and pages that a browser loads in advance.</summary>
internal static class Robots
{
    // "bot" alone would also match the phones of Cubot.
    private static readonly SearchValues<string> Marks = SearchValues.Create(
        ["bot/", "bot-", "bot;", "+http", "crawl", "spider", "slurp", "google-", "-google", "googleother", "lighthouse", "preview"],
        StringComparison.OrdinalIgnoreCase
    );

    internal static bool IsSender(HttpRequest request) =>
        request.Headers.UserAgent.ToString().AsSpan().ContainsAny(Marks) || request.Headers.ContainsKey("Sec-Purpose");
}
