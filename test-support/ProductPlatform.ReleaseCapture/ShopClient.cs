using System.Net;
using System.Text.Json.Nodes;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace ProductPlatform.ReleaseCapture;

/// <summary>A browser and API client for one service. It keeps cookies, and throws for a status from 400.</summary>
internal sealed class ShopClient(Uri address) : IDisposable
{
    // The shop doesn't count the visits of other programs than browsers.
    private const string Browser = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";

    public HttpClient Http { get; } =
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false })
        {
            BaseAddress = address,
            DefaultRequestHeaders = { { "User-Agent", Browser }, { "Accept-Language", "en" } },
        };

    public void Dispose() => Http.Dispose();

    public void UseToken(string token) => Http.DefaultRequestHeaders.Authorization = new("Bearer", token);

    public Task SignInAsync(string user, string password) => SaveFormAsync("/admin/login", ("username", user), ("password", password));

    /// <summary>Sends a body as JSON, and returns the text of the response.</summary>
    public async Task<string> SendAsync(HttpMethod method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(method, path) { Headers = { { "Accept", "application/json" } } };
        request.Content = body is null ? null : body as HttpContent ?? JsonContent.Create(body);
        if (request.Content is not null)
            await request.Content.LoadIntoBufferAsync();
        using var response = await Http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        return response.StatusCode < HttpStatusCode.BadRequest
            ? text
            : throw new HttpRequestException($"{method} {path} returned {response.StatusCode}: {text}", null, response.StatusCode);
    }

    public async Task<JsonNode> GetJsonAsync(string path) => JsonNode.Parse(await SendAsync(HttpMethod.Get, path))!;

    public async Task<IHtmlDocument> OpenAsync(string path) => new HtmlParser().ParseDocument(await Http.GetStringAsync(path));

    /// <summary>Changes fields of the page's form that has the first of them, and sends that form.</summary>
    public async Task<HttpResponseMessage> SubmitAsync(string path, params (string Name, string Value)[] changes)
    {
        var form = (await OpenAsync(path)).QuerySelector<IHtmlFormElement>($"form[method=post]:has([name='{changes[0].Name}'])")!;
        var kept =
            from element in form.Elements
            let name = element.GetAttribute("name")
            where name is not null && !changes.Any(change => change.Name == name)
            let value = GetValue(element)
            where value is not null
            select KeyValuePair.Create(name, value);
        using var content = new FormUrlEncodedContent([.. kept, .. changes.Select(field => KeyValuePair.Create(field.Name, field.Value))]);
        return await Http.PostAsync(form.GetAttribute("action") is { Length: > 0 } action ? action : path, content);
    }

    /// <summary>Submits a form, and throws if the page refuses it.</summary>
    public async Task SaveFormAsync(string path, params (string Name, string Value)[] changes)
    {
        using var response = await SubmitAsync(path, changes);
        if (response.Headers.Location is null)
            throw new InvalidOperationException($"{path} refused the form: {await response.Content.ReadAsStringAsync()}");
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
}
