using System.Globalization;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Checking;

/// <summary>Reads the metrics of the comparison, summed over the replicas of Admin.Worker. A restart resets a replica's counters.</summary>
internal sealed class ConsistencyMetrics(params IReadOnlyList<Replica> workers) : IDisposable
{
    private const string Rounds = "consistency_rounds_total";

    private readonly HttpClient _http = new();

    internal Task<int> CountRoundsAsync() => SumAsync(Rounds);

    internal Task<int> CountCompletePassesAsync() => SumAsync(Rounds, "scope=\"complete\"");

    internal Task<int> CountRepairsAsync() => SumAsync("consistency_repaired_total");

    internal Task<int> CountDifferencesAsync() => SumAsync("consistency_differences");

    public void Dispose() => _http.Dispose();

    private async Task<int> SumAsync(string metric, string label = "")
    {
        var pages = await Task.WhenAll(workers.Select(worker => _http.GetStringAsync(new Uri(worker.Address, "/metrics"))));
        return pages
            .SelectMany(page => page.Split('\n'))
            .Where(line => line.StartsWith(metric + "{", StringComparison.Ordinal) && line.Contains(label, StringComparison.Ordinal))
            .Sum(line => int.Parse(line[line.LastIndexOf('}')..].Split(' ')[1], CultureInfo.InvariantCulture));
    }
}
