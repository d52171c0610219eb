using System.Text.Json.Nodes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Names each deployment file that lacks a project or a database of the AppHost's manifest. See docs/deploy/services.md.</summary>
public sealed class CompletenessTests
{
    private const string Compose = "compose.yaml";

    [Fact]
    public void The_deployment_files_have_every_project_and_database_of_the_manifest()
    {
        var gaps = FindGaps(Deployments.ReadManifest(), Path.Combine(Deployments.Folder, "compose.override.yaml"));

        Assert.True(gaps is [], string.Join('\n', gaps));
    }

    [Fact]
    public void A_new_service_is_missing_in_each_file()
    {
        Assert.Equal(
            [
                "deploy/services.txt lacks the process example-stock",
                "deploy/observability/prometheus/prometheus.yml lacks the job example-stock",
                "deploy/compose.yaml lacks the service example-stock",
                "deploy/compose.yaml lacks the service example-stock-migrate",
                "deploy/compose.yaml lacks the backup's connection string example-stockdb",
                "deploy/kubernetes/base/kustomization.yaml lacks the Deployment example-stock",
                "deploy/kubernetes/base/migrate/kustomization.yaml lacks the Job example-stock-migrate",
                "deploy/kubernetes/overlays/standalone/backup.yaml lacks the connection string example-stockdb",
                "deploy/ecs/platform.yaml lacks the task example-stock",
            ],
            FindGaps(DescribeWorker("example-stock"), composeOverride: null)
        );
    }

    [Fact]
    public void The_override_of_the_sample_completes_Compose()
    {
        var gaps = FindGaps(DescribeWorker("ranking"), Path.Combine(Repository.Root, "samples", "Ranking", "compose.override.yaml"));

        Assert.DoesNotContain(gaps, gap => gap.Contains(Compose, StringComparison.Ordinal));
    }

    private static List<string> FindGaps(JsonObject manifest, string? composeOverride)
    {
        var projects = manifest.Where(resource => $"{resource.Value!["type"]}" == "project.v0").ToList();
        var migrations = projects.Where(project => $"{project.Value!["args"]?[0]}" == "migrate").Select(project => project.Key).ToList();
        var processes = projects.Select(project => project.Key).Except(migrations).ToList();
        var databases = manifest
            .Where(resource => $"{resource.Value!["connectionString"]}".Contains(";Database=", StringComparison.Ordinal))
            .Select(resource => resource.Key)
            .ToList();
        var services = ReadCompose(composeOverride);

        // Delete the lines of the deployments that you don't use.
        return
        [
            .. Compare("services.txt", "process", processes, file => File.ReadLines(file).Select(line => line.Trim().Split()[0])),
            .. Compare("observability/prometheus/prometheus.yml", "job", processes, ReadScraped),
            .. Compare(Compose, "service", [.. processes, .. migrations], _ => services.Select(service => service.Key)),
            .. Compare(Compose, "backup's connection string", databases, _ => services["backup"].SelectMany(ReadConnections)),
            .. Compare("kubernetes/base/kustomization.yaml", "Deployment", processes, file => ReadResources(file, "Deployment")),
            .. Compare("kubernetes/base/migrate/kustomization.yaml", "Job", migrations, file => ReadResources(file, "Job")),
            .. Compare("kubernetes/overlays/standalone/backup.yaml", "connection string", databases, ReadConnectionsOfPod),
            .. Compare("ecs/platform.yaml", "task", processes, _ => ReadTasks()),
        ];
    }

    private static IEnumerable<string> Compare(string file, string kind, List<string> expected, Func<string, IEnumerable<string>> read) =>
        expected.Except(read(Path.Combine(Deployments.Folder, file))).Select(name => $"deploy/{file} lacks the {kind} {name}");

    /// <summary>Returns the resources that <c>AddWorker</c> adds to the manifest.</summary>
    private static JsonObject DescribeWorker(string name) =>
        new()
        {
            [$"{name}db"] = new JsonObject
            {
                ["type"] = "value.v0",
                ["connectionString"] = $"{{mysql.connectionString}};Database={name}db",
            },
            [$"{name}-migrate"] = new JsonObject { ["type"] = "project.v0", ["args"] = new JsonArray("migrate") },
            [name] = new JsonObject { ["type"] = "project.v0" },
        };

    private static ILookup<string, JsonNode> ReadCompose(string? composeOverride) =>
        new[] { Path.Combine(Deployments.Folder, Compose), composeOverride }
            .Where(File.Exists)
            .SelectMany(file => Deployments.Yaml(file!))
            .SelectMany(file => file["services"]?.AsObject() ?? [])
            .ToLookup(service => service.Key, service => service.Value!);

    private static IEnumerable<string> ReadScraped(string file) =>
        Deployments.Yaml(file)[0]["scrape_configs"]!
            .AsArray()
            .Select(job => job!["dns_sd_configs"]?[0])
            .Where(target => $"{target?["port"]}" == "9090")
            .Select(target => $"{target!["names"]![0]}");

    private static IEnumerable<string> ReadResources(string kustomization, string kind) =>
        from resource in Deployments.Yaml(kustomization)[0]["resources"]!.AsArray()
        let path = Path.Combine(Path.GetDirectoryName(kustomization)!, $"{resource}")
        from name in Directory.Exists(path)
            ? ReadResources(Path.Combine(path, "kustomization.yaml"), kind)
            : Deployments.Yaml(path).Where(document => $"{document["kind"]}" == kind).Select(document => $"{document["metadata"]!["name"]}")
        select name;

    private static IEnumerable<string> ReadTasks() =>
        from resource in Deployments.Stack()["Resources"]!.AsObject()
        where $"{resource.Value!["Type"]}" == "AWS::ECS::TaskDefinition"
        select $"{resource.Value["Properties"]!["ContainerDefinitions"]![0]!["Name"]}";

    private static IEnumerable<string> ReadConnectionsOfPod(string file) =>
        SelectConnections(
            Deployments.Yaml(file)[0]["spec"]!["containers"]![0]!["env"]!.AsArray().Select(variable => $"{variable!["name"]}")
        );

    private static IEnumerable<string> ReadConnections(JsonNode service) =>
        SelectConnections([
            .. (service["secrets"] as JsonArray ?? []).OfType<JsonObject>().Select(secret => $"{secret["target"]}"),
            .. (service["environment"] as JsonObject ?? []).Select(variable => variable.Key),
        ]);

    private static IEnumerable<string> SelectConnections(IEnumerable<string> settings) =>
        settings.Select(setting => setting.Split("__")).Where(key => key is ["ConnectionStrings", _]).Select(key => key[1]);
}
