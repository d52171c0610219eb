using System.Net;
using ProductPlatform.Load.Bench.Measuring;

namespace ProductPlatform.Load.Bench.Clients;

/// <summary>Sends single requests, for the open loop and for checks.</summary>
internal sealed class LoadClient(Uri address) : IDisposable
{
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            MaxConnectionsPerServer = BenchOptions.Connections,
            UseCookies = false,
            ActivityHeadersPropagator = null,
        }
    )
    {
        BaseAddress = address,
        Timeout = TimeSpan.FromMinutes(2),
    };

    /// <returns>Whether the status was <paramref name="expected"/>.</returns>
    /// <exception cref="HttpRequestException">
    /// The status was neither the expected one nor 400 for a POST, the response to a duplicate like.
    /// </exception>
    internal async Task<bool> SendAsync(HttpMethod method, string path, HttpStatusCode expected = HttpStatusCode.OK)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await _http.SendAsync(request);
        await response.Content.CopyToAsync(Stream.Null);
        return response.StatusCode == expected
            || (
                method == HttpMethod.Post && response.StatusCode == HttpStatusCode.BadRequest
                    ? false
                    : throw new HttpRequestException($"{path} returned status {(int)response.StatusCode}.", null, response.StatusCode)
            );
    }

    /// <summary>Sends a GET request that must succeed.</summary>
    internal async Task<HttpResponseMessage> GetAsync(
        string path,
        HttpCompletionOption completion = HttpCompletionOption.ResponseContentRead
    )
    {
        var response = await _http.GetAsync(new Uri(path, UriKind.Relative), completion);
        return response.EnsureSuccessStatusCode();
    }

    /// <summary>Sends a conditional GET request and returns the status.</summary>
    internal async Task<HttpStatusCode> GetStatusAsync(string path, string entityTag)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.TryAddWithoutValidation("If-None-Match", entityTag);
        using var response = await _http.SendAsync(request);
        return response.StatusCode;
    }

    public void Dispose() => _http.Dispose();
}
