using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ProductPlatform.Operations;
using ProductPlatform.TestEnvironment;
using YamlDotNet.RepresentationModel;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>The configuration of a process in a deployment file.</summary>
/// <param name="Ports">The ports for requests and for metrics.</param>
/// <param name="Addresses">The settings with the addresses of other processes.</param>
/// <param name="Database">The database whose credentials it has.</param>
/// <param name="SharedSettings">Whether it has the broker's address and the shared secret.</param>
internal sealed record DeployedProcess(string Name, string Image, string Ports, string Addresses, string Database, string SharedSettings);

/// <summary>Reads the processes from the deployment files.</summary>
internal static class Deployments
{
    private const string Ports = "8080, 9090";
    private const string All = "broker, shared secret";

    internal static readonly string Folder = Path.Combine(Repository.Root, "deploy");

    /// <summary>The four processes in the AppHost's manifest, which the other files must match. A team's own can have other settings.</summary>
    internal static IReadOnlyList<DeployedProcess> Manifest =>
        [
            .. from resource in ReadManifest()
            where IsBuiltIn(resource.Key)
            let environment = resource.Value!["env"]!.AsObject()
            select new DeployedProcess(
                resource.Key,
                $"productplatform/{Path.GetFileNameWithoutExtension(resource.Value["path"]!.ToString()).ToLowerInvariant().Replace('.', '-')}",
                Ports,
                string.Join(
                    ", ",
                    environment
                        .Select(variable => variable.Key)
                        .Where(IsAddress)
                        .Select(name => $"{name}=http://{name.Split("__")[1]}:8080")
                ),
                environment.ContainsKey("ConnectionStrings__admindb") ? "admin" : "main",
                SharedSettings(environment.ContainsKey("ConnectionStrings__messaging"), environment.ContainsKey("Internal__Secret"))
            ),
        ];

    internal static IReadOnlyList<DeployedProcess> Kubernetes()
    {
        var folder = Path.Combine(Folder, "kubernetes", "base");
        var settings = File.ReadAllLines(Path.Combine(folder, "settings.env"));
        var secrets = Yaml(Path.Combine(folder, "shared", "secrets.yaml"))
            .ToDictionary(secret => $"{secret["metadata"]!["name"]}", secret => Names(secret["spec"]!["data"], "secretKey"));
        return
        [
            .. from file in ListKubernetesFiles()
            from document in Yaml(file)
            where $"{document["kind"]}" == "Deployment"
            let pod = document["spec"]!["template"]!["spec"]!
            let process = pod["containers"]![0]!
            let secret = $"{pod["volumes"]![0]!["secret"]!["secretName"]}"
            select new DeployedProcess(
                $"{document["metadata"]!["name"]}",
                $"{process["image"]}",
                $"{Value(settings, "HTTP_PORTS")}, {Value(settings, "Management__Port")}",
                Addresses(process["env"]),
                secrets[secret].Count(name => name.StartsWith("SQL_", StringComparison.Ordinal)) == 5 ? secret : "none",
                SharedSettings(secrets[secret].Contains("RABBIT_MQ_URL"), secrets[secret].Contains("Internal__Secret"))
            ),
        ];
    }

    internal static IReadOnlyList<DeployedProcess> Ecs() =>
        [
            .. from resource in Stack()["Resources"]!.AsObject()
            where $"{resource.Value!["Type"]}" == "AWS::ECS::TaskDefinition"
            let process = resource.Value["Properties"]!["ContainerDefinitions"]![0]!
            where IsBuiltIn($"{process["Name"]}")
            let environment = process["Environment"]!.AsArray().ToDictionary(one => $"{one!["Name"]}", one => $"{one!["Value"]}")
            let secrets = Names(process["Secrets"], "Name")
            let name = $"{process["Name"]}"
            select new DeployedProcess(
                name,
                $"{process["Image"]}"
                    .Replace("${Registry}/", "", StringComparison.Ordinal)
                    .Replace(":${Version}", "", StringComparison.Ordinal),
                $"{environment["HTTP_PORTS"]}, {environment["Management__Port"]}",
                // All processes have the addresses of all others.
                string.Join(
                    ", ",
                    Addresses(process["Environment"])
                        .Replace(".${AWS::StackName}.internal", "", StringComparison.Ordinal)
                        .Split(", ")
                        .Intersect(Manifest.Single(other => other.Name == name).Addresses.Split(", "))
                ),
                SelectDatabase(environment["SECRET_NAME"], side: name.Split('-')[0]),
                SharedSettings(secrets.Contains("RABBIT_MQ_URL"), secrets.Contains("Internal__Secret"))
            ),
        ];

    internal static IReadOnlyList<DeployedProcess> Compose() =>
        [
            .. from service in Assert.Single(Yaml(Path.Combine(Folder, "compose.yaml")))["services"]!.AsObject()
            where IsBuiltIn(service.Key)
            let environment = service.Value!["environment"]!.AsObject()
            let secrets = service.Value["secrets"]!.AsArray().OfType<JsonObject>().Select(secret => $"{secret["target"]}").ToList()
            select new DeployedProcess(
                service.Key,
                Regex.Replace($"{service.Value["image"]}", @"^.*\$\{IMAGE_PREFIX-(.*?)\}([a-z-]+):.*$", "$1$2"),
                $"{environment["HTTP_PORTS"]}, {environment["Management__Port"]}",
                string.Join(
                    ", ",
                    environment.Where(variable => IsAddress(variable.Key)).Select(variable => $"{variable.Key}={variable.Value}")
                ),
                secrets.Contains("ConnectionStrings__admindb") ? "admin" : "main",
                SharedSettings(secrets.Contains("ConnectionStrings__messaging"), secrets.Contains("Internal__Secret"))
            ),
        ];

    /// <summary>Returns the resources of the AppHost's manifest. <c>ManifestTests</c> keeps the file up to date.</summary>
    internal static JsonObject ReadManifest() => Json("aspire-manifest")["resources"]!.AsObject();

    internal static IEnumerable<string> ListKubernetesFiles() =>
        Service.All.Select(service => Path.Combine(Folder, "kubernetes", "base", $"{service.Name}.yaml"));

    /// <summary>Returns the CloudFormation template, with references replaced by their names and loops by their results.</summary>
    internal static JsonObject Stack() =>
        Expand(Assert.Single(Yaml(Path.Combine(Folder, "ecs", "platform.yaml"))), new Dictionary<string, string>()).AsObject();

    /// <summary>Returns the documents of a YAML file without tags.</summary>
    internal static IReadOnlyList<JsonObject> Yaml(string file)
    {
        var stream = new YamlStream();
        using var reader = new StreamReader(file);
        stream.Load(reader);
        return [.. stream.Documents.Select(document => Convert(document.RootNode)!.AsObject())];
    }

    /// <summary>Evaluates the template's <c>!Select</c> of a secret, and returns the database that its parameter is named after.</summary>
    private static string SelectDatabase(string selection, string side)
    {
        var position = int.Parse($"{Stack()["Mappings"]!["Sides"]![side]!["position"]}", CultureInfo.InvariantCulture);
        return Regex.Match($"{JsonNode.Parse(selection)![1]![position]}", "(main|admin)SecretName").Groups[1].Value;
    }

    private static JsonObject Json(string name) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "AppHost", $"{name}.json")))!.AsObject();

    /// <summary>Replaces each <c>Fn::ForEach</c> with the values that it creates.</summary>
    private static JsonNode Expand(JsonNode node, Dictionary<string, string> names)
    {
        if (node is JsonArray list)
            return new JsonArray([.. list.Select(value => Expand(value!, names))]);
        if (node is not JsonObject map)
            return names.Aggregate($"{node}", (text, name) => text.Replace($"${{{name.Key}}}", name.Value, StringComparison.Ordinal));
        if (map.Count == 1 && map["Ref"] is { } reference)
            return Expand(reference, names);

        var expanded = new JsonObject();
        foreach (var (key, value) in map)
        {
            if (!key.StartsWith("Fn::ForEach::", StringComparison.Ordinal))
            {
                expanded[$"{Expand(key, names)}"] = Expand(value!, names);
                continue;
            }

            var resources = value![1]!
                .AsArray()
                .SelectMany(item => Expand(value[2]!, new(names) { [$"{value[0]}"] = $"{item}" }).AsObject());
            foreach (var (name, resource) in resources)
                expanded[name] = resource!.DeepClone();
        }

        return expanded;
    }

    private static JsonNode? Convert(YamlNode node) =>
        node switch
        {
            YamlMappingNode map => Merge(map),
            YamlSequenceNode list => new JsonArray([.. list.Select(Convert)]),
            _ => JsonValue.Create(((YamlScalarNode)node).Value),
        };

    /// <summary>Applies merged mappings (<c>&lt;&lt;</c>) first, because the mapping's own keys override them.</summary>
    private static JsonObject Merge(YamlMappingNode map)
    {
        var merged = new JsonObject();
        foreach (var (key, value) in map.Children.Select(pair => ($"{pair.Key}", Convert(pair.Value))).OrderBy(pair => pair.Item1 != "<<"))
        {
            if (key != "<<")
            {
                merged[key] = value;
                continue;
            }

            foreach (var (inner, set) in value!.AsObject())
                merged[inner] = set?.DeepClone();
        }

        return merged;
    }

    /// <summary>Returns the names without those that a CloudFormation condition adds.</summary>
    private static HashSet<string> Names(JsonNode? list, string key) =>
        [.. list!.AsArray().OfType<JsonObject>().Select(one => $"{one[key]}")];

    private static string Addresses(JsonNode? environment) =>
        string.Join(
            ", ",
            from variable in environment?.AsArray() ?? []
            let name = $"{variable!["name"] ?? variable["Name"]}"
            where IsAddress(name)
            select $"{name}={variable["value"] ?? variable["Value"]}"
        );

    private static bool IsBuiltIn(string name) => Service.All.Any(service => service.Name == name);

    private static bool IsAddress(string name) => name.StartsWith("services__", StringComparison.Ordinal);

    private static string SharedSettings(bool broker, bool secret) =>
        (broker, secret) is (true, true) ? All : $"broker {broker}, shared secret {secret}";

    private static string Value(string[] settings, string name) =>
        settings.Single(line => line.StartsWith($"{name}=", StringComparison.Ordinal))[(name.Length + 1)..];
}
