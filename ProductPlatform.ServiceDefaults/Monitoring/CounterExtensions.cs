using System.Diagnostics.Metrics;

namespace ProductPlatform.ServiceDefaults.Monitoring;

public static class CounterExtensions
{
    /// <summary>Creates a time series for each value of a tag. Prometheus sees no increase in a series that begins with its first event.</summary>
    public static Counter<long> StartAtZero(this Counter<long> counter, string tag, params IEnumerable<string> values)
    {
        foreach (var value in values)
            counter.Add(0, new KeyValuePair<string, object?>(tag, value));

        return counter;
    }
}
