using System.Text.Json.Nodes;

namespace ProductPlatform.SystemTests.Observability;

internal static class Panels
{
    /// <summary>Returns the queries of all dashboards, as Grafana sends them for an environment.</summary>
    internal static List<string> ReadQueries(string environment)
    {
        var queries = (
            from file in Directory.GetFiles(Path.Combine(WatchedFleet.Folder, "grafana", "dashboards"))
            from panel in JsonNode.Parse(File.ReadAllText(file))!["panels"]!.AsArray()
            from target in panel!["targets"]!.AsArray()
            select target!["expr"]!.GetValue<string>().Replace("$environment", environment, StringComparison.Ordinal)
        ).ToList();
        Assert.NotEmpty(queries);
        return queries;
    }
}
