using ProductPlatform.Scenarios.Chaos;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Scenarios.Kubernetes.Installation;

namespace ProductPlatform.Scenarios.Kubernetes;

/// <summary>Operates the overlay <c>standalone</c> with the scripts of the manual, while clients change and like products through the Ingress.</summary>
internal sealed class KubernetesRun(Installation cluster, RequestLoad load, ChaosOptions options, FailureLog failureLog)
{
    private const string Email = "owner@example.org";

    private static readonly string[] Services = ["admin-api", "admin-worker", "main-api", "main-worker"];

    private readonly Report _report = new();
    private bool _hasFailed;

    /// <returns>The exit code.</returns>
    internal static async Task<int> RunAsync(ChaosOptions options, CancellationToken cancellationToken)
    {
        var failureLog = new FailureLog(Log);
        options = options with { ClientPause = TimeSpan.FromMilliseconds(200), OnFailure = failureLog.Write };
        using var cluster = await Installation.PrepareAsync(cancellationToken);
        Log($"Installing the last release, with seed {options.Seed}");
        var installed = await cluster.ScriptAsync(Released, "install", Email);
        var owner = await Owner.BeginAsync(installed, await cluster.FindApiAsync("admin-api"));
        Log("Publishing the shop");
        await cluster.PreparePublishingAsync();
        await cluster.ScriptAsync(Released, "install", Email);
        await IngressChecks.WaitForRoutesAsync();
        using var load = new RequestLoad([Dashboard], [Shop], owner.Token, options);
        var run = new KubernetesRun(cluster, load, options, failureLog);
        try
        {
            await run.OperateUnderLoadAsync(owner, cancellationToken);
            await run.RestoreAsync(owner, cancellationToken);
        }
        finally
        {
            Console.WriteLine(run._report.Lines(load.Responses));
        }

        Console.WriteLine(run._hasFailed ? "Failed: see the table." : "Passed: no data is lost, duplicated or different.");
        return run._hasFailed ? 1 : 0;
    }

    private static void Log(string step) => Console.WriteLine($"{DateTime.Now:HH:mm:ss.f} {step}");

    private async Task OperateUnderLoadAsync(Owner owner, CancellationToken cancellationToken)
    {
        await using var scenario = await cluster.ConnectAsync();
        await ChaosRun.AddUsersAsync(scenario);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var clients = load.RunAsync(stopping.Token);
        await Task.WhenAny(load.FirstLikeAccepted, clients);
        var visitors = load.Visitors.RunAsync([Shop], stopping.Token);
        try
        {
            await WarmUpAsync();
            await ReleaseAsync();
            await new IngressChecks(Check).RunAsync(scenario);
            await DisturbAsync();
        }
        finally
        {
            await stopping.CancelAsync();
            await Task.WhenAll(clients, visitors);
        }

        await JudgeAsync("after the operations", scenario);
        Check("the owner has her password and her photo", await owner.HasHerShopAsync(Dashboard, Shop));
    }

    /// <summary>An operator upgrades a shop that is in use. The first requests of an installation are slow, also without a rollout.</summary>
    private Task WarmUpAsync() =>
        Eventually.IsTrueAsync(
            () => Task.FromResult(load.AcceptedLikes.Values.Sum() >= 100),
            "the last release has accepted 100 likes",
            TimeSpan.FromMinutes(5)
        );

    private async Task ReleaseAsync()
    {
        await StepAsync("upgrade", Current, UpgradeAsync);
        await StepAsync("rollback", Released, () => cluster.ScriptAsync(Current, "rollback"));
        await StepAsync("second install", Current, () => cluster.ScriptAsync(Current, "install", Email));

        // These steps replace no Pod, so nothing may end the upload.
        var upload = IngressChecks.UploadSlowlyAsync();
        await StepAsync("broken version", Current, RollBackBrokenAsync);
        await StepAsync("wrong secret", Current, RollOutWrongSecretAsync);
        var uploaded = await upload;
        Check($"an upload of more than a minute arrives: {uploaded}", uploaded is ['2', _, _]);

        async Task UpgradeAsync()
        {
            await cluster.StoreLoginAsync();
            await cluster.ScriptAsync(Current, "migrate", "standalone");
            await cluster.ScriptAsync(Current, "deploy", "standalone");
        }

        async Task RollBackBrokenAsync()
        {
            Check("deploy names the Pods that aren't ready", (await cluster.DeployBrokenAsync()).Contains("0/1", StringComparison.Ordinal));
            await cluster.ScriptAsync(Current, "rollback");
        }
    }

    /// <summary>The variables take precedence over the connection strings in the secrets.</summary>
    private async Task RollOutWrongSecretAsync()
    {
        const string processes = "pods --selector app.kubernetes.io/part-of --field-selector status.phase=Running";
        var old = await cluster.ListAsync(processes, ".metadata.name");
        await cluster.KubectlAsync(
            "set",
            "env",
            "deployments",
            "--all",
            "SQL_HOST=mysql",
            "SQL_USER=main",
            "SQL_PASSWORD=wrong",
            "SQL_DATABASE=maindb"
        );
        var added = await Eventually.GetAsync(
            async () => (await cluster.ListAsync(processes, ".metadata.name")).Except(old).ToList(),
            pods => pods.Count == Services.Length,
            TimeSpan.FromMinutes(5)
        );
        foreach (var pod in added)
        {
            await Eventually.IsTrueAsync(
                async () => (await cluster.ListAsync($"events --field-selector involvedObject.name={pod}", ".message")).Contains("503"),
                $"the readiness probe of {pod} gets 503",
                TimeSpan.FromMinutes(5),
                pause: TimeSpan.FromSeconds(2)
            );
        }

        await cluster.KubectlAsync("set", "env", "deployments", "--all", "SQL_HOST-", "SQL_USER-", "SQL_PASSWORD-", "SQL_DATABASE-");
        await cluster.WaitForPodsAsync();
        Check("a wrong secret replaces no Pod", (await cluster.ListAsync(processes, ".metadata.name")).SequenceEqual(old));
    }

    private async Task DisturbAsync()
    {
        await StepAsync("scale up", Current, () => cluster.KubectlAsync("scale", "deployments", "--all", "--replicas=3"));
        await StepAsync("scale down", Current, () => cluster.KubectlAsync("scale", "deployments", "--all", "--replicas=2"));
        var pods = await Task.WhenAll(
            Services.Select(name => cluster.ListAsync($"pods --selector app.kubernetes.io/name={name}", ".metadata.name"))
        );
        for (var replica = 0; replica < 2; replica++)
        {
            await StepAsync($"delete replica {replica + 1}", Current, () =>
                cluster.KubectlAsync(["delete", "pod", .. pods.Select(names => names[replica])])
            );
        }

        await StepAsync("delete the broker", Current, () => ReplaceAsync("messaging-0"));
        await StepAsync("delete the database", Current, () => ReplaceAsync("mysql-0"), mayFail: true);
        await StepAsync("drain the node", Current, DrainAsync, mayFail: true);
    }

    private async Task DrainAsync()
    {
        await cluster.KubectlAsync("drain", "node", "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=5m");
        Check("a drain leaves no Pod on the node", (await cluster.ListAsync("pods", ".spec.nodeName")).Length == 0);
        Log("uncordon the node");
        await cluster.KubectlAsync("uncordon", "node");
    }

    private async Task ReplaceAsync(string pod)
    {
        await cluster.KubectlAsync("delete", "pod", pod);
        await cluster.KubectlAsync("wait", "--for=create", $"pod/{pod}");
        await cluster.KubectlAsync("wait", "--for=condition=Ready", $"pod/{pod}", "--timeout=10m");
    }

    /// <summary>Runs an operation, and waits until the platform has settled on a version and has accepted another like.</summary>
    private async Task StepAsync(string name, string version, Func<Task> operate, bool mayFail = false)
    {
        Log(name);
        load.Begin(name);
        failureLog.Begin(isOutage: mayFail);
        var failures = load.Failures + load.Visitors.Failures;
        await operate();
        await cluster.WaitForPodsAsync();
        var likes = load.AcceptedLikes.Values.Sum();
        await Eventually.IsTrueAsync(() => Task.FromResult(load.AcceptedLikes.Values.Sum() > likes), "the shop accepts a like");

        failures = load.Failures + load.Visitors.Failures - failures;
        var images = await cluster.ListAsync(
            "pods --selector app.kubernetes.io/part-of --field-selector status.phase=Running",
            ".spec.containers[0].image"
        );
        Check($"{name}: {failures} requests failed", mayFail || failures == 0);
        Check($"{name}: all Pods have the version {version}", images.Length >= 8 && images.All(image => image.Split(':')[^1] == version));
        Check(
            $"{name}: no container has restarted",
            (await cluster.ListAsync("pods", ".status.containerStatuses[0].restartCount")).All(count => count == "0")
        );
    }

    /// <summary>The last likes wait in the broker during the backup, so the restore must count them again.</summary>
    private async Task RestoreAsync(Owner owner, CancellationToken cancellationToken)
    {
        Log("backup");
        await cluster.KubectlAsync("scale", "deployment/admin-worker", "--replicas=0");
        await cluster.WaitForPodsAsync();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var before = load.Visitors.Counts.Values.Sum();
        var visitors = load.Visitors.RunAsync([Shop], stopping.Token);
        await Eventually.IsTrueAsync(
            () => Task.FromResult(load.Visitors.Counts.Values.Sum() > before + 20),
            "visitors have liked products"
        );
        await stopping.CancelAsync();
        await visitors;
        var backup = await cluster.ScriptAsync(Current, "backup", "create", Path.Combine(cluster.Folder, "backups"));

        Log("restore into an empty namespace");
        await cluster.DeleteAsync();
        await cluster.KubectlAsync("create", "namespace", "productplatform");
        await cluster.StoreLoginAsync();
        await cluster.StoreCertificateAsync();
        await cluster.ScriptAsync(Current, "backup", "restore", backup);

        Log("restore over the running shop");
        var replaced = await cluster.ScriptAsync(Current, "backup", "restore", backup, "--replace");
        Check(
            "the replaced data is saved on this machine",
            replaced.Contains("The current data is saved in", StringComparison.Ordinal)
                && Directory.GetDirectories(Path.GetDirectoryName(backup)!).Length == 2
        );
        var repaired = await cluster.ScriptAsync(Current, "backup", "repair", backup);
        Check("no photo needs a repair", repaired.StartsWith("No lost or damaged photo", StringComparison.Ordinal));
        await using var scenario = await cluster.ConnectAsync();
        await JudgeAsync("after the restore", scenario);
        await IngressChecks.WaitForRoutesAsync();
        Check("the owner has her password and her photo again", await owner.HasHerShopAsync(Dashboard, Shop));
        var smokeTest = await cluster.ScriptAsync(Current, "smoke-test", $"{Shop}", $"{Dashboard}");
        Check("the smoke test passes", smokeTest.EndsWith("Liking by two visitors works.", StringComparison.Ordinal));
    }

    private async Task JudgeAsync(string when, Scenario scenario)
    {
        var tamperer = new Tamperer(scenario, options);
        var verdict = await Verdict.CheckAsync(scenario, load, tamperer, foreign: null, options, cluster.ControlBrokerAsync);
        Check($"the data is complete {when}", verdict.Succeeded && load.Visitors.HaveLiked);
        verdict.Describe(_report, load, tamperer);
    }

    private void Check(string what, bool holds)
    {
        _hasFailed |= !holds;
        _report.Line(what, holds ? "ok" : "FAILED");
        if (!holds)
            Log($"Failed: {what}");
    }
}

/// <summary>Prints each failed request. Of an expected outage, it prints only the first ones, because thousands can fail.</summary>
internal sealed class FailureLog(Action<string> log)
{
    private const int LinesOfOutage = 10;

    private int _linesLeft = int.MaxValue;

    internal void Begin(bool isOutage) => Volatile.Write(ref _linesLeft, isOutage ? LinesOfOutage : int.MaxValue);

    internal void Write(string failure)
    {
        if (Interlocked.Decrement(ref _linesLeft) >= 0)
            log($"  {failure}");
    }
}
