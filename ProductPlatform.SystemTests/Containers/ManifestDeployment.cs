using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Containers;

/// <summary>
/// Deploys the Aspire manifest with Docker, as a deployment tool does: one container for each resource, all started at once, with nothing
/// that the manifest doesn't describe. <c>ManifestTests</c> checks that the file is the one that the AppHost writes.
/// </summary>
internal sealed partial class ManifestDeployment : IAsyncDisposable
{
    private const string ProjectPort = "8080";

    private static readonly ContainerEngine Docker = new("docker");

    private readonly string _name = $"manifest-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
    private readonly string _registry = Requires.Preparation("REGISTRY", "containers");
    private readonly Dictionary<string, int> _ports = new() { ["admin-api"] = LoopbackPort.Find(), ["main-api"] = LoopbackPort.Find() };

    private ManifestDeployment() => Parameters["storefront-address"] = Shop.ToString();

    public JsonObject Resources { get; set; } = ReadResources();

    /// <summary>The values that the operator has entered, and the generated ones.</summary>
    public Dictionary<string, string> Parameters { get; } = [];

    /// <summary>The options of <c>docker run</c> that the operator adds for a resource.</summary>
    public Dictionary<string, string[]> Options { get; } = [];

    public Uri Admin => new($"http://127.0.0.1:{_ports["admin-api"]}");

    public Uri Shop => new($"http://127.0.0.1:{_ports["main-api"]}");

    /// <summary>The resources that run in a container.</summary>
    public IEnumerable<string> Runnable =>
        Resources.Where(resource => $"{resource.Value!["type"]}" is "container.v0" or "project.v0").Select(resource => resource.Key);

    public static JsonObject ReadResources() =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "AppHost", "aspire-manifest.json")))![
            "resources"
        ]!.AsObject();

    public static async Task<ManifestDeployment> CreateAsync()
    {
        var deployment = new ManifestDeployment();
        await Docker.RunAsync("network", "create", deployment._name);
        return deployment;
    }

    /// <summary>Returns the address at which the containers reach this process.</summary>
    public async Task<IPAddress> GetGatewayAsync() =>
        IPAddress.Parse((await Docker.RunAsync("network", "inspect", "--format={{(index .IPAM.Config 0).Gateway}}", _name))[0]);

    /// <summary>Replaces all containers with new ones, and waits until the migrations have ended and both APIs are healthy.</summary>
    public async Task DeployAsync()
    {
        await RemoveAsync([.. Runnable]);
        foreach (var name in Runnable)
        {
            string[] published = _ports.TryGetValue(name, out var port) ? [$"--publish=127.0.0.1:{port}:{ProjectPort}"] : [];
            string[] options = ["--detach", "--restart=on-failure", $"--name={_name}-{name}", $"--network-alias={name}", .. published];
            await Docker.RunAsync(["run", .. options, .. Describe(name), .. Resources[name]!["args"]?.AsArray().Select(Resolve) ?? []]);
        }

        foreach (var job in Runnable.Where(name => Resources[name]!["args"] is not null))
            await WaitAsync(job, async () => await InspectAsync(job, "{{.State.Status}} {{.State.ExitCode}}") == "exited 0");
        await WaitAsync("admin-api", () => IsHealthyAsync(new Uri(Admin, "/api/health")));
        await WaitAsync("main-api", () => IsHealthyAsync(new Uri(Shop, "/flask/api/health")));
    }

    /// <summary>Runs a resource once with other arguments.</summary>
    public Task RunAsync(string name, params string[] arguments) => Docker.RunAsync(["run", "--rm", .. Describe(name), .. arguments]);

    /// <summary>Runs a program in the container of a resource, and returns the lines of its output.</summary>
    public Task<string[]> ExecuteAsync(string name, params string[] command) => Docker.RunAsync(["exec", $"{_name}-{name}", .. command]);

    public async Task<string> InspectAsync(string name, string format) =>
        (await Docker.RunAsync("inspect", $"--format={format}", $"{_name}-{name}"))[0];

    public async Task<string> ReadLogAsync(string name)
    {
        var result = await Cli.Wrap(Docker.Name)
            .WithArguments(["logs", $"{_name}-{name}"])
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return result.StandardOutput + result.StandardError;
    }

    /// <summary>Stops and removes the containers of these resources, if they exist.</summary>
    public async Task RemoveAsync(params string[] names)
    {
        string[] containers = [.. names.Select(name => $"{_name}-{name}")];
        await Docker.TryRunAsync(["stop", .. containers]);
        await Docker.TryRunAsync(["rm", .. containers]);
    }

    public async ValueTask DisposeAsync()
    {
        await Docker.TryRunAsync(["rm", "--force", .. Runnable.Select(name => $"{_name}-{name}")]);
        await Docker.TryRunAsync(["volume", "rm", .. await Docker.RunAsync("volume", "ls", "--quiet", $"--filter=name={_name}")]);
        await Docker.RunAsync("network", "rm", _name);
    }

    private static async Task<bool> IsHealthyAsync(Uri address)
    {
        using var http = new HttpClient();
        try
        {
            return (await http.GetStringAsync(address)).Contains("\"status\":\"healthy\"", StringComparison.Ordinal);
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task WaitAsync(string name, Func<Task<bool>> isReady)
    {
        try
        {
            await Eventually.IsTrueAsync(isReady, $"{name} is ready", TimeSpan.FromMinutes(4), pause: TimeSpan.FromSeconds(1));
        }
        catch (TimeoutException exception)
        {
            throw new TimeoutException($"{exception.Message}\n{await ReadLogAsync(name)}", exception);
        }
    }

    /// <summary>Returns the options and the image for <c>docker run</c>.</summary>
    private string[] Describe(string name)
    {
        var resource = Resources[name]!;
        var program = Path.GetFileNameWithoutExtension($"{resource["path"]}").ToLowerInvariant().Replace('.', '-');
        return
        [
            $"--network={_name}",
            // Tests never ask for the credentials of a cloud machine.
            "--env=AWS_EC2_METADATA_DISABLED=true",
            .. resource["env"]!.AsObject().Select(variable => $"--env={variable.Key}={Resolve(variable.Value)}"),
            .. resource["volumes"]?.AsArray().Select(volume => $"--volume={_name}-{volume!["name"]}:{volume["target"]}") ?? [],
            .. Options.GetValueOrDefault(name, []),
            resource["image"]?.ToString() ?? $"{_registry}/productplatform/{program}:current",
        ];
    }

    private string Resolve(JsonNode? text) => Placeholder().Replace($"{text}", match => Evaluate(match.Groups[1].Value.Split('.')));

    private string Evaluate(string[] path)
    {
        var (name, resource) = (path[0], Resources[path[0]]!);
        return path[1..] switch
        {
            ["inputs", "value"] => ReadParameter(name, resource["inputs"]!["value"]!["default"]),
            ["value"] when $"{resource["filter"]}" == "uri" => Uri.EscapeDataString(Resolve(resource["value"])),
            [var member] => Resolve(resource[member]),
            ["bindings", _, "host"] => name,
            ["bindings", var binding, "port" or "targetPort"] => resource["bindings"]![binding]!["targetPort"]?.ToString() ?? ProjectPort,
            ["bindings", "http", "url"] => $"http://{name}:{ProjectPort}",
            _ => throw new NotSupportedException($"The expression {string.Join('.', path)} is unknown."),
        };
    }

    private string ReadParameter(string name, JsonNode? fallback)
    {
        if (fallback?["generate"] is { } rule)
            Parameters.TryAdd(name, RandomNumberGenerator.GetHexString((int)rule["minLength"]!));
        return Parameters.GetValueOrDefault(name)
            ?? fallback?["value"]?.ToString()
            ?? throw new InvalidOperationException($"The parameter {name} needs a value.");
    }

    [GeneratedRegex(@"\{([\w.-]+)\}")]
    private static partial Regex Placeholder();
}
