using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Requests;

/// <summary>What a browser without JavaScript sends for a form, including its hidden fields.</summary>
internal sealed record PageForm(string Action, IReadOnlyList<(string Name, string Value)> Fields)
{
    internal static IHtmlDocument Parse(string page) => new HtmlParser().ParseDocument(page);

    internal static string[] ReadTexts(string page, string selector) =>
        [.. Parse(page).QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];

    internal static async Task<PageForm> OpenAsync(Visitor visitor, string address, string selector = "") =>
        Find(await visitor.ReadAsync(address), address, selector)
        ?? throw new InvalidOperationException($"{address} has no form{selector}.");

    /// <summary>Returns the button Undo of the page's message.</summary>
    internal static PageForm FindUndo(string page) => From(Parse(page).QuerySelector<IHtmlFormElement>(".flash form")!, address: "");

    /// <summary>Returns the first form in the page's main part that matches a CSS selector and isn't in a message, or null.</summary>
    /// <param name="address">The address of the page, to which a form without an action is sent.</param>
    internal static PageForm? Find(string page, string address, string selector)
    {
        var forms = Parse(page).QuerySelectorAll($"main form[method=post]{selector}");
        return forms.FirstOrDefault(element => element.Closest(".flash") is null) is IHtmlFormElement form ? From(form, address) : null;
    }

    /// <summary>Replaces the values of these fields.</summary>
    internal PageForm With(params (string Name, string Value)[] fields) =>
        this with
        {
            Fields = [.. Fields.Where(old => !Array.Exists(fields, field => field.Name == old.Name)), .. fields],
        };

    internal async Task<FormAnswer> SendAsync(Visitor visitor, CancellationToken cancellationToken = default)
    {
        using var content = new FormUrlEncodedContent(Fields.Select(field => KeyValuePair.Create(field.Name, field.Value)));
        using var response = await visitor.Http.PostAsync(Action, content, cancellationToken);
        var page = await response.Content.ReadAsStringAsync(cancellationToken);
        return new FormAnswer((int)response.StatusCode, response.Headers.Location?.OriginalString, page);
    }

    /// <summary>Sends the form, and returns the page that the browser shows afterward.</summary>
    internal async Task<string> FollowAsync(Visitor visitor)
    {
        var answer = await SendAsync(visitor);
        return answer.Location is { } next ? await visitor.ReadAsync(next) : answer.Page;
    }

    private static PageForm From(IHtmlFormElement form, string address)
    {
        var fields = form
            .Elements.Where(element => element.HasAttribute("name"))
            .SelectMany(element => GetValues(element).Select(value => (element.GetAttribute("name")!, value)));
        return new PageForm(form.GetAttribute("action") is { Length: > 0 } action ? action : address, [.. fields]);
    }

    private static string[] GetValues(IElement element) =>
        element switch
        {
            IHtmlInputElement { Type: "checkbox" or "radio", IsChecked: false } or IHtmlInputElement { Type: "file" } => [],
            IHtmlInputElement input => [input.Value],
            IHtmlTextAreaElement area => [area.Value],
            IHtmlSelectElement select => [select.Value ?? select.Options[0].Value],
            _ => [],
        };
}

internal sealed record FormAnswer(int Status, string? Location, string Page);
