using AngleSharp.Html.Parser;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Requests;

/// <summary>A form of the dashboard with its hidden fields and typed values. A test can send it several times, as a browser does.</summary>
internal sealed record FilledForm(string Address, IReadOnlyList<(string Name, string Value)> Fields)
{
    internal string this[string name] => Fields.Single(field => field.Name == name).Value;

    /// <param name="selector">Finds the form in the page. The first match applies.</param>
    internal static async Task<FilledForm> OpenAsync(
        Visitor visitor,
        string path,
        string selector = "main form[method=post]:not(.flash form)"
    ) => Parse(await visitor.ReadAsync(path), path, selector);

    /// <param name="path">The address of the page, which a form without an action uses.</param>
    internal static FilledForm Parse(string html, string path, string selector)
    {
        var form =
            new HtmlParser().ParseDocument(html).QuerySelector(selector)
            ?? throw new InvalidOperationException($"{path} has no {selector}.");
        var hidden = form.QuerySelectorAll("input[type=hidden][name]");
        return new FilledForm(
            form.GetAttribute("action") ?? path,
            [.. hidden.Select(input => (input.GetAttribute("name")!, input.GetAttribute("value") ?? ""))]
        );
    }

    /// <summary>Adds fields, and replaces those with the same names.</summary>
    internal FilledForm With(params (string Name, string Value)[] fields) =>
        this with
        {
            Fields = [.. Fields.Where(old => !fields.Any(field => field.Name == old.Name)), .. fields],
        };

    internal Task<HttpResponseMessage> PostAsync(Visitor visitor) => visitor.PostWithoutTokenAsync(Address, [.. Fields]);

    /// <summary>Returns the page that the browser shows afterward.</summary>
    internal async Task<string> SendAsync(Visitor visitor)
    {
        using var response = await PostAsync(visitor);
        return response.Headers.Location is { } next
            ? await visitor.ReadAsync(next.OriginalString)
            : await response.Content.ReadAsStringAsync();
    }
}
