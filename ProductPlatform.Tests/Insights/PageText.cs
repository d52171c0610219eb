using System.Net;
using System.Text.RegularExpressions;

namespace ProductPlatform.Tests.Insights;

internal static partial class PageText
{
    [GeneratedRegex(@"(\s|<[^>]*>)+")]
    private static partial Regex Markup { get; }

    /// <summary>Returns the words of a dashboard page, separated by single spaces.</summary>
    internal static async Task<string> ReadTextAsync(this CatalogueFixture catalogue, string path) =>
        WebUtility.HtmlDecode(Markup.Replace(await catalogue.Staff.ReadAsync(path), " "));
}
