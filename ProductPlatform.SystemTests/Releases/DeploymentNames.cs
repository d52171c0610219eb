using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ProductPlatform.SystemTests.Deployment;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Reads the names in the deployment files, and the scripts with their variables.</summary>
internal static partial class DeploymentNames
{
    private static readonly string[] ScriptFolders = [".", "deploy", "deploy/archive", "deploy/ci", "deploy/images"];

    internal static IEnumerable<string> Read()
    {
        var compose = Path.Combine(Deployments.Folder, "compose.yaml");
        return
        [
            .. ReadKeys("ecs", Deployments.Stack(), "Parameters", "Resources", "Outputs"),
            .. ReadKeys("compose", Deployments.Yaml(compose)[0], "services", "volumes", "networks", "secrets"),
            .. ReadVariables(compose).Select(variable => $"compose variables {variable}"),
            .. ReadKubernetes(),
            .. ReadAlerts(),
            .. ReadScripts(),
        ];
    }

    private static IEnumerable<string> ReadKeys(string kind, JsonObject file, params string[] sections) =>
        sections.SelectMany(section => file[section]!.AsObject().Select(entry => $"{kind} {section} {entry.Key}"));

    private static IEnumerable<string> ReadKubernetes() =>
        from file in Directory.GetFiles(Path.Combine(Deployments.Folder, "kubernetes"), "*.yaml", SearchOption.AllDirectories)
        from document in Deployments.Yaml(file)
        let name = document["metadata"]?["name"]?.ToString() ?? GetName(Path.GetDirectoryName(file)!)
        let isPatch = name == "every" || $"{document["apiVersion"]}" == "builtin"
        where !isPatch
        select $"kubernetes {document["kind"]} {name}";

    private static IEnumerable<string> ReadAlerts() =>
        from path in Directory.GetFiles(Path.Combine(Deployments.Folder, "observability", "prometheus", "rules"))
        from file in Deployments.Yaml(path)
        from ruleGroup in file["groups"]!.AsArray()
        from rule in ruleGroup!["rules"]!.AsArray()
        select $"rule {rule!["alert"] ?? rule["record"]}";

    private static IEnumerable<string> ReadScripts() =>
        from folder in ScriptFolders
        from file in Directory.GetFiles(Path.Combine(Repository.Root, folder))
        where Path.GetExtension(file) == ".sh" || File.ReadLines(file).FirstOrDefault() is ['#', '!', ..]
        from variable in ReadVariables(file).Append("")
        select $"script {GetName(file)} {variable}".TrimEnd();

    private static IEnumerable<string> ReadVariables(string file) =>
        Variable().Matches(File.ReadAllText(file)).Select(match => match.Value);

    private static string GetName(string path) => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/');

    /// <summary>A variable that comes from outside has a default or is required: <c>${NAME:-default}</c>, <c>${NAME:?}</c>.</summary>
    [GeneratedRegex(@"(?<=\$\{)[A-Z]\w+(?=:?[-?+])")]
    private static partial Regex Variable();
}
