using System.Globalization;
using System.Text;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Checking;

/// <summary>A table of results.</summary>
internal sealed class Report
{
    private readonly StringBuilder _text = new();

    internal Report Line(string what, object value)
    {
        _text.AppendLine(CultureInfo.InvariantCulture, $"  {what, -58} {value, 16}");
        return this;
    }

    internal Report Lines(IEnumerable<KeyValuePair<string, int>> counts)
    {
        foreach (var (what, count) in counts.OrderBy(entry => entry.Key, StringComparer.Ordinal))
            Line(what, count);
        return this;
    }

    internal Report Lines(IEnumerable<KeyValuePair<string, TimeSpan>> times)
    {
        foreach (var (what, time) in times.OrderBy(entry => entry.Key, StringComparer.Ordinal))
            Line(what, Seconds(time));
        return this;
    }

    /// <summary>Keeps the logs of the services, and adds their paths.</summary>
    internal void KeepLogs(Fleet fleet)
    {
        foreach (var process in fleet.All)
        {
            process.KeepLog();
            Line($"output of {process.Name}", process.LogPath);
        }
    }

    internal static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.0} s");

    public override string ToString() => _text.ToString();
}
