using System.Net;
using System.Text.Json.Nodes;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace ProductPlatform.ReleaseCapture;

/// <summary>A browser and API client for one service. It keeps cookies, and throws for a status from 400.</summary>
internal sealed class ShopClient(Uri address) : IDisposable
{
    public const string ShopImport = "/admin/shop/import";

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

    public async Task<ShopForm> FindFormAsync(string path, string selector) => ShopForm.Find(await OpenAsync(path), path, selector);

    /// <summary>Changes fields of the page's form that has the first of them.</summary>
    public async Task<ShopForm> OpenFormAsync(string path, params (string Name, string Value)[] changes) =>
        (await FindFormAsync(path, $":has([name='{changes[0].Name}'])")).With(changes);

    /// <summary>Returns the form of the list of products, as a button with this address sends it.</summary>
    public async Task<ShopForm> OpenListFormAsync(string action) =>
        await FindFormAsync("/admin/products", "#bulk") with
        {
            Action = action,
        };

    /// <summary>Submits a form that is answered with a page.</summary>
    public async Task<IHtmlDocument> SubmitAsync(ShopForm form)
    {
        using var response = await PostAsync(form);
        return new HtmlParser().ParseDocument(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
    }

    /// <summary>Submits a form, and returns a form of the page that follows.</summary>
    public async Task<ShopForm> ContinueAsync(ShopForm form, string selector) =>
        ShopForm.Find(await SubmitAsync(form), form.Action, selector);

    /// <summary>Submits a form, and throws if the page refuses it.</summary>
    public async Task SaveAsync(ShopForm form)
    {
        using var response = await PostAsync(form);
        await GetRedirectAsync(response);
    }

    public async Task SaveFormAsync(string path, params (string Name, string Value)[] changes) =>
        await SaveAsync(await OpenFormAsync(path, changes));

    /// <summary>Takes back the change that this user has made at that time.</summary>
    public async Task UndoAsync(DateTime at) => await SaveAsync(await OpenListFormAsync($"/admin/products/undo?at={at.Ticks}"));

    public Task<byte[]> DownloadShopAsync() => Http.GetByteArrayAsync("/admin/shop/download?handler=Zip");

    /// <summary>Uploads the ZIP of a shop, and returns the preview of its import.</summary>
    public async Task<IHtmlDocument> PreviewShopAsync(byte[] zip)
    {
        var form = await FindFormAsync(ShopImport, ":has([name=file])");
        using var content = new MultipartFormDataContent { { new ByteArrayContent(zip), "file", "shop.zip" } };
        foreach (var (name, value) in form.Fields)
            content.Add(new StringContent(value), name);
        using var response = await Http.PostAsync(form.Action, content);
        return await OpenAsync(await GetRedirectAsync(response));
    }

    private static async Task<string> GetRedirectAsync(HttpResponseMessage response) =>
        response.Headers.Location?.OriginalString
        ?? throw new InvalidOperationException(
            $"{response.RequestMessage?.RequestUri} refused the form: {await response.Content.ReadAsStringAsync()}"
        );

    private async Task<HttpResponseMessage> PostAsync(ShopForm form)
    {
        using var content = new FormUrlEncodedContent(form.Fields.Select(field => KeyValuePair.Create(field.Name, field.Value)));
        return await Http.PostAsync(form.Action, content);
    }
}
