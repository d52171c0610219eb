using System.Collections.Concurrent;
using Microsoft.AspNetCore.Html;

namespace Main.Api.Storefront;

/// <summary>Keeps the HTML of each text page. Many views miss the page cache, because each language and each visitor with likes has its own.</summary>
internal sealed class RenderedPages
{
    private readonly ConcurrentDictionary<int, Rendering> _byId = new();

    /// <summary>Compares the text instead of the version, which a restore or a change with SQL can leave as it is.</summary>
    internal HtmlString Get(int id, string text, string? country) =>
        _byId
            .AddOrUpdate(
                id,
                _ => new Rendering(text, country),
                (_, known) => known.Text == text && known.Country == country ? known : new Rendering(text, country)
            )
            .Html.Value;

    private sealed record Rendering(string Text, string? Country)
    {
        internal Lazy<HtmlString> Html { get; } = new(() => PageMarkdown.Render(Text, Country));
    }
}
