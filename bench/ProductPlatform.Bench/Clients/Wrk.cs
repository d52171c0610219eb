using System.Globalization;
using System.Text.Json;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Bench.Measuring;

namespace ProductPlatform.Bench.Clients;

/// <summary>Generates closed-loop HTTP load with wrk: each connection sends its next request after the response.</summary>
/// <param name="address">The address of the server.</param>
/// <param name="requests">The requests, which are sent in random order by default.</param>
internal sealed class Wrk(Uri address, params IReadOnlyList<WrkRequest> requests)
{
    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(1);
    private static readonly string Script = Path.Combine(AppContext.BaseDirectory, "Clients", "wrk.lua");

    /// <summary>The headers of all requests.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    public int Connections { get; init; } = BenchOptions.Connections;

    /// <summary>Whether the requests are sent in their order, so that none is repeated before all were sent.</summary>
    public bool IsOrdered { get; init; }

    /// <summary>Runs the load. If there is no response in this time, the run is repeated with a longer time.</summary>
    /// <exception cref="InvalidOperationException">Responses were missing or had an unexpected status.</exception>
    internal async Task<Sample> RunAsync(TimeSpan time)
    {
        var sample = await RunOnceAsync(time);
        while (sample.Operations == 0 && time < MaxTime)
            sample = await RunOnceAsync(time *= 5);
        return sample.Operations > 0
            ? sample
            : throw new InvalidOperationException($"No request to {requests[0].Path} got a response in {time.TotalSeconds:0} s.");
    }

    private async Task<Sample> RunOnceAsync(TimeSpan time)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllLinesAsync(
                file,
                requests.Select(request => $"{request.Method}\t{request.Path}\t{request.Cookie}\t{request.Language}\t{request.Body}")
            );
            var result = await Cli.Wrap("wrk")
                .WithArguments([
                    $"-t{Math.Max(1, Environment.ProcessorCount / 4)}",
                    $"-c{Connections}",
                    $"-d{Math.Ceiling(time.TotalSeconds).ToString(CultureInfo.InvariantCulture)}s",
                    "--timeout",
                    "60s",
                    "-s",
                    Script,
                    .. Headers.SelectMany(header => (string[])["-H", $"{header.Key}: {header.Value}"]),
                    address.ToString(),
                    "--",
                    file,
                    IsOrdered ? "ordered" : "",
                ])
                .ExecuteBufferedAsync();
            return Read(JsonElement.Parse(result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries)[^1]));
        }
        finally
        {
            File.Delete(file);
        }
    }

    private Sample Read(JsonElement summary)
    {
        long Count(string name) => summary.GetProperty(name).GetInt64();
        var (failed, lost) = (Count("failed"), Count("lost"));
        return lost + failed == 0
            ? new Sample(Count("requests"), Count("microseconds") / 1e6, Count("p50") / 1e3, Count("p99") / 1e3)
            : throw new InvalidOperationException(
                $"Requests to {requests[0].Path} failed: {lost} without a response, and {failed} with an error."
            );
    }
}

/// <param name="Body">The content; empty for none.</param>
internal sealed record WrkRequest(string Path, string Method = "GET", string Body = "", string Cookie = "")
{
    /// <summary>The header Accept-Language; empty for that of the previous request or of all.</summary>
    public string Language { get; init; } = "";
}
