using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>A workload, which is one row of the results.</summary>
/// <param name="Unit">The unit of its result.</param>
/// <param name="Limit">A description of the baseline.</param>
internal sealed record Workload(string Name, string Unit, string Limit, Func<PlatformHost, Task<Measurement>> RunAsync)
{
    /// <summary>Null for a workload that is only measured.</summary>
    internal Goal? Goal { get; init; }
}

/// <summary>The units of results that are ratios.</summary>
internal static class Units
{
    internal const string Rate = "× rate";
    internal const string Time = "× time";
    internal const string Memory = "× memory";
}
