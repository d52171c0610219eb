using System.Buffers;
using System.Text.Json;

namespace Main.Api.Visits;

internal enum VisitKind
{
    View,
    Click,
    Search,
    Arrival,
}

/// <summary>What a browser reports: a view of a product, a click on its button, a search, or the arrival of a visitor.</summary>
/// <param name="Product">0 for a search and an arrival.</param>
/// <param name="Similar">Whether a search without a match has shown similar products.</param>
internal readonly record struct Visit(VisitKind Kind, int Product, string Text = "", bool Found = false, bool Similar = false)
{
    /// <summary>The campaign in the link of an arrival.</summary>
    internal string? Campaign { get; init; }

    /// <returns>Null unless the body has exactly the members of one report.</returns>
    internal static Visit? Parse(ReadOnlySequence<byte> body)
    {
        try
        {
            using var document = JsonDocument.Parse(body);
            var report = document.RootElement;
            return report.GetPropertyCount() switch
            {
                1 => ReadProduct(report, "view"u8, VisitKind.View)
                    ?? ReadProduct(report, "click"u8, VisitKind.Click)
                    ?? ReadArrival(report),
                2 => ReadSearch(report) ?? ReadCampaign(report),
                3 => ReadSimilarSearch(report),
                _ => null,
            };
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // The second exception stands for a value of the wrong type, or for a text that isn't valid Unicode.
            return null;
        }
    }

    private static Visit? ReadProduct(JsonElement report, ReadOnlySpan<byte> member, VisitKind kind) =>
        report.TryGetProperty(member, out var value) && value.TryGetInt32(out var id) && id > 0 ? new Visit(kind, id) : null;

    private static Visit? ReadSearch(JsonElement report) =>
        report.TryGetProperty("search"u8, out var search)
        && search.GetString() is { } text
        && report.TryGetProperty("found"u8, out var found)
            ? new Visit(VisitKind.Search, Product: 0, text, found.GetBoolean())
            : null;

    private static Visit? ReadSimilarSearch(JsonElement report) =>
        ReadSearch(report) is { } search && report.TryGetProperty("similar"u8, out var similar)
            ? search with
            {
                Similar = similar.GetBoolean() && !search.Found,
            }
            : null;

    private static Visit? ReadCampaign(JsonElement report) =>
        ReadArrival(report) is { } arrival && report.TryGetProperty("campaign"u8, out var campaign)
            ? arrival with
            {
                Campaign = campaign.GetString(),
            }
            : null;

    private static Visit? ReadArrival(JsonElement report) =>
        report.TryGetProperty("arrival"u8, out var arrival) && arrival.GetString() is { } source
            ? new Visit(VisitKind.Arrival, Product: 0, source)
            : null;
}
