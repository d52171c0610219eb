using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Admin.Data.Users;

namespace ProductPlatform.TestEnvironment;

/// <summary>A client that keeps cookies, submits forms with their antiforgery token, and doesn't follow redirects.</summary>
public sealed partial class Visitor : IDisposable
{
    private readonly CookieContainer _cookies;

    /// <param name="address">The address of Admin.Api.</param>
    /// <param name="certificate">The expected certificate of the server; null for HTTP.</param>
    /// <param name="user">The signed-in user.</param>
    /// <param name="cookies">The cookies of another visitor, to share its session.</param>
    /// <param name="from">The loopback address of the client.</param>
    public Visitor(
        Uri address,
        X509Certificate2? certificate = null,
        User? user = null,
        CookieContainer? cookies = null,
        string? from = null
    )
    {
        User = user;
        _cookies = cookies ?? new CookieContainer();
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = _cookies };
        if (certificate is not null)
        {
            handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
                shown?.GetCertHashString() == certificate.GetCertHashString();
        }

        if (from is not null)
        {
            Requires.Linux("more than one loopback address");
            handler.ConnectCallback = (context, cancellationToken) =>
                ConnectAsync(IPAddress.Parse(from), context.DnsEndPoint, cancellationToken);
        }

        Http = new HttpClient(handler) { BaseAddress = address };
    }

    public HttpClient Http { get; }

    public User? User { get; }

    /// <summary>The cookies as a request header, for another client.</summary>
    public string CookieHeader => _cookies.GetCookieHeader(new Uri(Http.BaseAddress!, "/admin/"));

    /// <summary>Signs in and returns the redirect, or null if the sign-in is rejected.</summary>
    public async Task<string?> SignInAsync(string name, string password, string? next = null)
    {
        using var response = await PostAsync("/admin/login", ("username", name), ("password", password), ("next", next ?? ""));
        return response.Headers.Location?.OriginalString;
    }

    public Task<HttpResponseMessage> GetAsync(string path) => Http.GetAsync(path);

    public async Task<string> ReadAsync(string path)
    {
        using var response = await GetAsync(path);
        return response.StatusCode == HttpStatusCode.OK
            ? await response.Content.ReadAsStringAsync()
            : throw new HttpRequestException($"{path} returned status {(int)response.StatusCode}.", null, response.StatusCode);
    }

    public async Task<int> StatusAsync(string path)
    {
        using var response = await GetAsync(path);
        return (int)response.StatusCode;
    }

    /// <summary>Posts a form with a valid antiforgery token of the signed-in user.</summary>
    public async Task<HttpResponseMessage> PostAsync(string path, params (string Name, string Value)[] fields) =>
        await PostWithoutTokenAsync(path, [.. fields, ("__RequestVerificationToken", await TokenAsync())]);

    public async Task<int> PostStatusAsync(string path, params (string Name, string Value)[] fields)
    {
        using var response = await PostAsync(path, fields);
        return (int)response.StatusCode;
    }

    public Task<HttpResponseMessage> PostWithoutTokenAsync(string path, params (string Name, string Value)[] fields) =>
        Http.PostAsync(path, new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field.Name, field.Value))));

    /// <summary>Returns the value of a form field.</summary>
    public async Task<string> FieldAsync(string path, string name)
    {
        var input = Inputs()
            .Matches(await ReadAsync(path))
            .Select(match => match.Value)
            .First(tag => tag.Contains($"name=\"{name}\"", StringComparison.Ordinal));
        return WebUtility.HtmlDecode(Values().Match(input).Groups[1].Value);
    }

    /// <summary>Creates a token that can write products, as the signed-in user does in the dashboard, and returns its key.</summary>
    public async Task<string> AddApiTokenAsync()
    {
        using var added = await PostAsync("/admin/tokens/add", ("name", "client"), ("scope", "products:write"), ("days", "0"));
        return ShownToken().Match(await added.Content.ReadAsStringAsync()) is { Success: true } shown
            ? shown.Groups[1].Value
            : throw new InvalidOperationException($"The dashboard has answered with {added.StatusCode}, and shows no token.");
    }

    public void Dispose() => Http.Dispose();

    private static async ValueTask<Stream> ConnectAsync(IPAddress from, DnsEndPoint to, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(from, 0));
        await socket.ConnectAsync(IPAddress.Parse(to.Host), to.Port, cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    /// <summary>Returns an antiforgery token. Every page has a form with one, for the theme.</summary>
    public async Task<string> TokenAsync()
    {
        using var response = await GetAsync("/admin/error/404");
        var input = Inputs()
            .Matches(await response.Content.ReadAsStringAsync())
            .Select(match => match.Value)
            .First(tag => tag.Contains("__RequestVerificationToken", StringComparison.Ordinal));
        return Values().Match(input).Groups[1].Value;
    }

    [GeneratedRegex("<input[^>]*>")]
    private static partial Regex Inputs();

    [GeneratedRegex("value=\"([^\"]*)\"")]
    private static partial Regex Values();

    [GeneratedRegex("""<code id="token">([^<]+)<""", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex ShownToken();
}
