using System.Security.Cryptography;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Kubernetes;

/// <summary>The overlay <c>standalone</c> in the cluster of <c>eng/kubernetes-node</c>, operated from a copy of <c>deploy</c>.</summary>
internal sealed class Installation : IDisposable
{
    /// <summary>The version whose images are on the node, as they are after <c>kind load</c>.</summary>
    internal const string Released = "released";

    /// <summary>The version whose images are in a registry with a path and a login.</summary>
    internal const string Current = "current";

    internal static readonly Uri Dashboard = new("https://admin.example");
    internal static readonly Uri Shop = new("https://shop.example");

    private const string Registry = "localhost:5000";

    /// <summary>All clients have one address, and write without a token.</summary>
    private static readonly string[] TestSettings =
    [
        "Api__AnonymousWrites=true",
        "RateLimits__WritesPerMinute=0",
        "LikeLimits__ApiPerSecond=0",
        "LikeLimits__PagePerMinute=1000000",
        "LikeLimits__NewVisitorsPerHour=0",
    ];

    private readonly CancellationToken _cancellationToken;

    private Installation(CancellationToken cancellationToken) => _cancellationToken = cancellationToken;

    internal string Folder { get; } = Directory.CreateTempSubdirectory("productplatform-deploy-").FullName;

    private string Secrets => Path.Combine(Folder, "deploy", "secrets", "standalone");

    internal static async Task<Installation> PrepareAsync(CancellationToken cancellationToken)
    {
        var installation = new Installation(cancellationToken);
        await installation.RequireTestClusterAsync();
        await Cli.Wrap("sh")
            .WithArguments([
                "-c",
                "git ls-files -z --cached --others --exclude-standard deploy | xargs -0 cp --parents -t \"$0\"",
                installation.Folder,
            ])
            .WithWorkingDirectory(Repository.Root)
            .ExecuteAsync(cancellationToken);
        var literals = "literals:" + string.Concat(TestSettings.Select(setting => $"\n      - {setting}"));
        await installation.EditOverlayAsync("literals:", literals);
        return installation;
    }

    /// <summary>Takes the steps of the manual before the second <c>install</c>.</summary>
    internal async Task PreparePublishingAsync()
    {
        await EditOverlayAsync("without-gateway]", "without-gateway, public]");
        await EditOverlayAsync("http://localhost:5000", $"https://{Shop.Host}");
        await KubectlAsync("label", "namespace", "kube-system", "productplatform/gateway=true");
        await StoreCertificateAsync();
    }

    internal Task StoreCertificateAsync() =>
        KubectlAsync(
            "create",
            "secret",
            "tls",
            "productplatform-tls",
            $"--cert={Environment.GetEnvironmentVariable("TLS_CERTIFICATE")}",
            $"--key={Environment.GetEnvironmentVariable("TLS_KEY")}"
        );

    internal Task StoreLoginAsync() =>
        KubectlAsync(
            "create",
            "secret",
            "docker-registry",
            "registry-login",
            $"--docker-server={Registry}",
            "--docker-username=pottery",
            "--docker-password=test"
        );

    /// <summary>Runs a script of <c>deploy/ci</c>, and returns its output.</summary>
    internal Task<string> ScriptAsync(string version, string name, params string[] arguments) => RunAsync(Script(version, name, arguments));

    /// <summary>Deploys a version that never becomes ready, and returns the script's error.</summary>
    internal async Task<string> DeployBrokenAsync()
    {
        var result = await Script("broken", "deploy", ["standalone"], timeout: "20s")
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync(_cancellationToken);
        return result.IsSuccess ? "" : result.StandardError;
    }

    internal Task<string> KubectlAsync(params string[] arguments) => RunAsync(Kubectl(arguments));

    internal async Task<string[]> ListAsync(string selection, string path) =>
        (await KubectlAsync(["get", .. selection.Split(' '), "--output", $"jsonpath={{.items[*]{path}}}"])).Split(
            ' ',
            StringSplitOptions.RemoveEmptyEntries
        );

    internal async Task<Uri> FindApiAsync(string name) => new($"http://{await FindHostAsync(name)}:8080");

    /// <summary>Waits until all Pods are ready, and those that they replace have ended.</summary>
    internal async Task WaitForPodsAsync()
    {
        foreach (var workload in (await KubectlAsync("get", "statefulsets,deployments", "--output", "name")).Split('\n'))
            await KubectlAsync("rollout", "status", workload, "--timeout=10m");
        await Eventually.IsTrueAsync(
            async () => (await ListAsync("pods", ".metadata.deletionTimestamp")).Length == 0,
            "the old Pods have ended"
        );
    }

    /// <summary>Gives the checker access to both servers. Call it once for each new broker.</summary>
    internal async Task<Scenario> ConnectAsync()
    {
        var password = RandomNumberGenerator.GetHexString(20);
        await ControlBrokerAsync(["add_user", "checker", password]);
        await ControlBrokerAsync(["set_permissions", "checker", ".*", ".*", ".*"]);
        var broker = new UriBuilder("amqp", await FindHostAsync("messaging"), 5672, "/%2F") { UserName = "checker", Password = password };
        return new Scenario
        {
            AdminDatabase = await ReadAsync("admindb"),
            MainDatabase = await ReadAsync("maindb"),
            Broker = broker.Uri.AbsoluteUri,
        };

        async Task<string> ReadAsync(string database) =>
            $"{await File.ReadAllTextAsync(Path.Combine(Secrets, database), _cancellationToken)};Server={await FindHostAsync("mysql")}";
    }

    internal Task<string> ControlBrokerAsync(string[] arguments) =>
        KubectlAsync(["exec", "messaging-0", "--", "rabbitmqctl", "--quiet", .. arguments.Select(Uri.UnescapeDataString)]);

    /// <summary>Deletes the namespace and the generated secrets, as if the cluster and the operator's machine were lost.</summary>
    internal async Task DeleteAsync()
    {
        await KubectlAsync("delete", "namespace", "productplatform");
        Directory.Delete(Secrets, recursive: true);
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private static Command Kubectl(string[] arguments) =>
        Cli.Wrap("kubectl").WithArguments(["--namespace", "productplatform", .. arguments]);

    /// <summary>The run deletes the namespace, so it must never reach a cluster of the user.</summary>
    private async Task RequireTestClusterAsync()
    {
        if (Environment.MachineName != "node" || await KubectlAsync("config", "current-context") != "test")
            throw new InvalidOperationException("This command runs only in the cluster of './test kubernetes'.");
    }

    private async Task EditOverlayAsync(string old, string replacement)
    {
        var overlay = Path.Combine(Folder, "deploy/kubernetes/overlays/standalone/kustomization.yaml");
        var text = await File.ReadAllTextAsync(overlay, _cancellationToken);
        await File.WriteAllTextAsync(overlay, text.Replace(old, replacement, StringComparison.Ordinal), _cancellationToken);
    }

    private Task<string> FindHostAsync(string service) =>
        KubectlAsync("get", $"service/{service}", "--output", "jsonpath={.spec.clusterIP}");

    private Command Script(string version, string name, string[] arguments, string timeout = "10m") =>
        Cli.Wrap(Path.Combine(Folder, "deploy", "ci", name))
            .WithArguments(arguments)
            .WithEnvironmentVariables(variables =>
                variables
                    .Set("REGISTRY", version == Current ? $"{Registry}/pottery" : "localhost")
                    .Set("IMAGE_PREFIX", version == Current ? "productplatform-" : null)
                    .Set("VERSION", version)
                    .Set("ROLLOUT_TIMEOUT", timeout)
            );

    private async Task<string> RunAsync(Command command) => (await command.ExecuteBufferedAsync(_cancellationToken)).StandardOutput.Trim();
}
