using Microsoft.Extensions.Configuration.UserSecrets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>Shows on the console the progress of the start, the addresses of the healthy services, and programs that fail.</summary>
internal sealed class StartupReport(
    ProjectResource shop,
    ProjectResource dashboard,
    DistributedApplicationModel model,
    ResourceNotificationService notifications,
    EndedPrograms programs,
    IConfiguration configuration,
    TextWriter output,
    IHostApplicationLifetime lifetime
) : BackgroundService
{
    private const string PublicAddressKey = "Proxy:PublicAddress";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    // Health checks fail during every start, so their reasons are shown only after this time.
    private static readonly TimeSpan UsualStartTime = TimeSpan.FromSeconds(90);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, lifetime.ApplicationStopping);
        try
        {
            var watching = programs.WatchAsync(stopping.Token);
            await ReportFailuresAsync(await ReportStartAsync(stopping.Token), stopping.Token);
            await watching;
        }
        catch (OperationCanceledException)
        {
            // The platform was stopped.
        }
    }

    /// <summary>Returns the ended programs that it has reported, or that have ended with that one.</summary>
    private async Task<List<EndedProgram>> ReportStartAsync(CancellationToken cancellationToken)
    {
        try
        {
            // The migrations have no health check, because they end.
            var services = model.GetProjectResources().Where(project => project.HasAnnotationOfType<HealthCheckAnnotation>()).ToList();
            var healthy = Task.WhenAll(
                services.Select(service =>
                    notifications.WaitForResourceHealthyAsync(service.Name, WaitBehavior.StopOnResourceUnavailable, cancellationToken)
                )
            );
            await ReportUntilAsync(healthy, cancellationToken);
            await healthy;
            await output.WriteLineAsync(Describe(), CancellationToken.None);
            return [];
        }
        catch (DistributedApplicationException exception)
        {
            // Resources that depend on a failed one also fail. The first one is the cause.
            var failed = programs.Find().ToList();
            var cause = failed is [var ended, ..] ? await programs.DescribeAsync(ended, cancellationToken) : exception.Message;
            await output.WriteLineAsync(
                $"The platform is not ready: {cause}\nCtrl-C stops the other programs. Then start again.{DescribeLogs()}",
                CancellationToken.None
            );
            return failed;
        }
    }

    /// <summary>Reports the programs that end later, because nothing restarts them.</summary>
    private async Task ReportFailuresAsync(List<EndedProgram> reported, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            var failed = programs.Find().ToList();
            foreach (var ended in failed.Except(reported))
            {
                var failure = await programs.DescribeAsync(ended, cancellationToken);
                await output.WriteLineAsync($"{failure}\nStart it again in the Aspire dashboard.{DescribeLogs()}", CancellationToken.None);
            }

            reported = failed;
        }
    }

    private async Task ReportUntilAsync(Task healthy, CancellationToken cancellationToken)
    {
        var last = "";
        HashSet<string> explained = [];
        while (await Task.WhenAny(healthy, Task.Delay(Interval, cancellationToken)) != healthy)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (programs.Find().FirstOrDefault() is { } ended)
                throw new DistributedApplicationException(ended.Summary);
            var starting = FindStarting().ToList();
            var refusals = starting.Select(each => HealthProblem.FindRefusal(each.Resource, each.Snapshot));
            if (refusals.FirstOrDefault(text => text is not null) is { } refusal)
                throw new DistributedApplicationException(refusal);

            var names = string.Join(", ", starting.Select(each => each.Resource.Name));
            if (names.Length > 0 && names != last)
                await output.WriteLineAsync($"Waiting for {names}.", CancellationToken.None);
            last = names;

            foreach (var (resource, snapshot) in starting.Where(each => IsLate(each.Snapshot)))
            {
                if (HealthProblem.FindReason(snapshot) is { } reason && explained.Add(resource.Name))
                    await output.WriteLineAsync($"{resource.Name} is not healthy yet: {reason}", CancellationToken.None);
            }
        }
    }

    private static bool IsLate(CustomResourceSnapshot snapshot) =>
        TimeProvider.System.GetUtcNow().UtcDateTime - snapshot.StartTimeStamp?.ToUniversalTime() > UsualStartTime;

    private string DescribeLogs() => GetLoginUrl() is { } login ? $" The console logs are at {login}" : "";

    /// <summary>Returns the resources that have started and aren't ready yet.</summary>
    private IEnumerable<(IResource Resource, CustomResourceSnapshot Snapshot)> FindStarting() =>
        from resource in model.Resources
        let snapshot = notifications.TryGetCurrentState(resource.Name, out var current) ? current.Snapshot : null
        where
            snapshot is { IsHidden: false, State.Text: var state }
            && (
                state == KnownResourceStates.Starting
                || (state == KnownResourceStates.Running && snapshot.HealthStatus is not (null or HealthStatus.Healthy))
            )
        select (resource, snapshot!);

    private string Describe() =>
        $"""

              Shop              {DescribeAddress(shop, "Storefront:Address", "")}
              Dashboard         {DescribeAddress(dashboard, PublicAddressKey, "/admin")}
                                sign in once: {FindPublicAddress(PublicAddressKey)
                ?? dashboard.GetEndpoint("http").Url}/admin/welcome?key={SignInLink.Key}
                                or as admin, {DescribePassword()}
                                (a password that you chose in the dashboard replaces it)
              Aspire dashboard  {GetLoginUrl() ?? "off"}
              Version           {PlatformVersion.Text}

            The platform is ready. Ctrl-C stops it; the data stays.
            """;

    private string DescribeAddress(ProjectResource service, string key, string path)
    {
        var local = service.GetEndpoint("http").Url + path;
        return FindPublicAddress(key) is { } address ? $"{local}, published as {address}{path}" : local;
    }

    private string? FindPublicAddress(string key) => configuration[key] is { Length: > 0 } address ? address.TrimEnd('/') : null;

    /// <summary>Only a generated password is in the user secrets. A configured one hides it.</summary>
    private string DescribePassword() =>
        configuration["Parameters:admin-password"] is { } password
        && password != HostSettings.ReadStoredParameters(configuration)["admin-password"]
            ? "with the password that you set"
        : ProjectProgram.IsArchive ? $"with the password in {PathHelper.GetSecretsPathFromSecretsId(HostSettings.DefaultSecretsId)}"
        : "with the password of: dotnet user-secrets list --project ProductPlatform.AppHost";

    private string? GetLoginUrl() =>
        configuration["ASPNETCORE_URLS"]?.Split(';')[0] is { Length: > 0 } dashboard
        && configuration["AppHost:BrowserToken"] is { Length: > 0 } token
            ? $"{dashboard}/login?t={token}"
            : null;
}

internal static class StartupReportExtensions
{
    /// <summary>Shows the progress of the start on the console.</summary>
    public static void AddStartupReport(
        this IDistributedApplicationBuilder builder,
        IResourceBuilder<ProjectResource> shop,
        IResourceBuilder<ProjectResource> dashboard
    )
    {
        // Hosted services start one after another. This one must be the first, because the service of the orchestrator completes its start
        // only after all resources have started.
        if (!builder.ExecutionContext.IsRunMode)
            return;
        builder.Services.AddSingleton(Console.Out);
        builder.Services.AddSingleton<EndedPrograms>();
        builder.Services.Insert(
            0,
            ServiceDescriptor.Singleton<IHostedService>(provider =>
                ActivatorUtilities.CreateInstance<StartupReport>(provider, shop.Resource, dashboard.Resource)
            )
        );
    }
}
