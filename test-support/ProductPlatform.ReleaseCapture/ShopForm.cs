using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace ProductPlatform.ReleaseCapture;

/// <summary>The address of a form, and the values that a browser would send.</summary>
internal sealed record ShopForm(string Action, List<(string Name, string Value)> Fields)
{
    /// <param name="address">The address of the page, to which a form without an action is sent.</param>
    /// <param name="selector">The end of a CSS selector, such as <c>#import</c>.</param>
    public static ShopForm Find(IHtmlDocument page, string address, string selector)
    {
        var form = page.QuerySelector<IHtmlFormElement>($"form[method=post]{selector}")
            ?? throw new InvalidOperationException($"{address} has no form{selector}: {page.QuerySelector("main")?.TextContent}");
        var fields =
            from element in form.Elements
            let name = element.GetAttribute("name")
            let value = GetValue(element)
            where name is not null && value is not null
            select (name, value);
        return new ShopForm(form.GetAttribute("action") is { Length: > 0 } action ? action : address, [.. fields]);
    }

    /// <summary>Returns what a browser sends for a field; null if it sends nothing.</summary>
    public static string? GetValue(IElement field) =>
        field switch
        {
            IHtmlInputElement { Type: "checkbox" or "radio", IsChecked: false } or IHtmlInputElement { Type: "file" } => null,
            IHtmlInputElement input => input.Value,
            IHtmlTextAreaElement area => area.Value,
            IHtmlSelectElement select => select.Value ?? select.Options[0].Value,
            _ => null,
        };

    public ShopForm With(params (string Name, string Value)[] changes) =>
        this with
        {
            Fields = [.. Fields.Where(kept => !changes.Any(change => change.Name == kept.Name)), .. changes],
        };
}
