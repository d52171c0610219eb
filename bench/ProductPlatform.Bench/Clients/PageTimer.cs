using System.Diagnostics;

namespace ProductPlatform.Bench.Clients;

/// <summary>Times single pages on a connection that stays open, like that of a web server in front of the shop.</summary>
internal sealed class PageTimer : IDisposable
{
    private readonly HttpClient _http = new();

    internal PageTimer(IReadOnlyDictionary<string, string> headers)
    {
        foreach (var (name, value) in headers)
            _http.DefaultRequestHeaders.Add(name, value);
    }

    /// <summary>Returns the milliseconds until the last byte.</summary>
    internal async Task<double> TimeAsync(Uri address, string path)
    {
        var started = Stopwatch.GetTimestamp();
        await _http.GetByteArrayAsync(new Uri(address, path));
        return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
    }

    public void Dispose() => _http.Dispose();
}
