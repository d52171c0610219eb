using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;

namespace ProductPlatform.Server.Platform;

/// <param name="Check">The name of a health check, or the path that fails.</param>
/// <param name="IsOutage">Whether the service can't do its work, and isn't only degraded.</param>
internal sealed record HealthFailure(Service Service, string Check, string Description, bool IsOutage)
{
    /// <summary>Whether the comparison of Admin and Main reports it. Its result is stored, so a restart neither causes nor ends it.</summary>
    public bool IsAboutData => Check == "consistency";

    public override string ToString() => $"{Service.Name}: {Check} {Description}";
}

/// <param name="IsHeld">Whether a restore has turned off the webhooks and the weekly mails.</param>
internal sealed record SendingState(bool IsHeld, int PausedWebhooks);

/// <summary>Asks the services of this machine for their health, and both APIs for a page.</summary>
internal sealed class Health(Site site, SettingsFile settings) : IDisposable
{
    private const string HealthPath = "/health";
    private const string InternalPrefix = "/internal/";
    private const string Healthy = "healthy";
    private const string NoAnswer = "does not answer";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    /// <summary>After this many restarts by systemd, waiting longer doesn't help.</summary>
    private const int MaxRestarts = 3;

    /// <summary>The beginnings of the line with which a service ends.</summary>
    private static readonly string[] CrashPrefixes = ["Unhandled exception", "Configuration error"];

    private readonly DateTimeOffset _created = TimeProvider.System.GetUtcNow();
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            RequestHeaderEncodingSelector = (_, _) => Encoding.UTF8,
        }
    )
    {
        Timeout = TimeSpan.FromSeconds(15),
    };

    public async Task<List<HealthFailure>> FindFailuresAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken) =>
        [.. (await Task.WhenAll(services.Select(service => AskAsync(service, cancellationToken)))).SelectMany(failures => failures)];

    /// <exception cref="OperationException">A failure that counts has remained.</exception>
    public async Task WaitAsync(
        IReadOnlyList<Service> services,
        Func<HealthFailure, bool> counts,
        CancellationToken cancellationToken,
        TimeSpan? timeout = null
    )
    {
        List<HealthFailure> failures = [];
        if (await Waiting.UntilSolvedAsync(FindProblemAsync, timeout ?? StartTimeout, cancellationToken) is not null)
            throw await ExplainAsync(failures.MaxBy(failure => failure.IsOutage)!, cancellationToken);

        async Task<string?> FindProblemAsync()
        {
            failures = [.. (await FindFailuresAsync(services, cancellationToken)).Where(counts)];
            foreach (var failure in failures.Where(failure => failure.IsOutage))
            {
                if (await HasRestartedOftenAsync(failure.Service, cancellationToken))
                    throw await ExplainAsync(failure, cancellationToken);
            }

            return failures.FirstOrDefault()?.ToString();
        }
    }

    /// <summary>Returns a service that systemd keeps restarting in vain; null if there is none.</summary>
    public async Task<Service?> FindCrashingAsync(CancellationToken cancellationToken)
    {
        foreach (var failure in await FindFailuresAsync(Service.All, cancellationToken))
        {
            if (failure.Description == NoAnswer && await HasRestartedOftenAsync(failure.Service, cancellationToken))
                return failure.Service;
        }

        return null;
    }

    /// <summary>Returns null if Admin.Worker doesn't say it.</summary>
    public Task<SendingState?> FindSendingAsync(CancellationToken cancellationToken) =>
        AskWorkerAsync<SendingState>("sending", cancellationToken);

    /// <inheritdoc cref="FindSendingAsync"/>
    public Task<Inventory?> FindInventoryAsync(CancellationToken cancellationToken) =>
        AskWorkerAsync<Inventory>("inventory", cancellationToken);

    public void Dispose() => _http.Dispose();

    private static async Task<bool> HasRestartedOftenAsync(Service service, CancellationToken cancellationToken) =>
        int.TryParse(
            await Systemd.ShowAsync(Units.GetName(service), "NRestarts", cancellationToken),
            CultureInfo.InvariantCulture,
            out var count
        )
        && count >= MaxRestarts;

    private static bool IsMissingAnswer(Exception exception, CancellationToken cancellationToken) =>
        exception is HttpRequestException or JsonException or OperationCanceledException && !cancellationToken.IsCancellationRequested;

    private async Task<T?> AskWorkerAsync<T>(string name, CancellationToken cancellationToken)
        where T : class
    {
        try
        {
            using var response = await GetAsync(Service.AdminWorker, InternalPrefix + name, cancellationToken);
            return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<T>(cancellationToken) : null;
        }
        catch (Exception exception) when (IsMissingAnswer(exception, cancellationToken))
        {
            return null;
        }
    }

    private async Task<OperationException> ExplainAsync(HealthFailure failure, CancellationToken cancellationToken)
    {
        var unit = Units.GetName(failure.Service);
        // After a crash, the end of the log has only its effects.
        var cause = (await Systemd.ReadJournalAsync(unit, since: _created, cancellationToken))
            .Split('\n')
            .LastOrDefault(line => CrashPrefixes.Any(start => line.StartsWith(start, StringComparison.Ordinal)));
        var log = cause is null ? await Systemd.ReadLogAsync(unit, cancellationToken) : $"  {cause}";
        return new($"{failure}. From 'sudo productplatform logs {failure.Service.Name}':\n{new SecretMask(settings).Apply(log)}");
    }

    private async Task<List<HealthFailure>> AskAsync(Service service, CancellationToken cancellationToken)
    {
        var path = HealthPath;
        try
        {
            using var response = await GetAsync(service, path, cancellationToken);
            var report = await response.Content.ReadFromJsonAsync<Report>(cancellationToken);
            var checks = report?.Checks ?? new() { [path] = new Report(report?.Status, null, null) };
            List<HealthFailure> failures =
            [
                .. from check in checks
                where check.Value.Status != Healthy
                let description = check.Value.Description is { } text ? $"is {check.Value.Status} ({text})" : $"is {check.Value.Status}"
                select new HealthFailure(service, check.Key, description, !response.IsSuccessStatusCode),
            ];
            if (!response.IsSuccessStatusCode || FindPage(service) is not { } pagePath)
                return failures;

            using var page = await GetAsync(service, path = pagePath, cancellationToken);
            return page.IsSuccessStatusCode ? failures : [new(service, path, $"has status {(int)page.StatusCode}", IsOutage: true)];
        }
        catch (Exception exception) when (IsMissingAnswer(exception, cancellationToken))
        {
            return [new(service, path, NoAnswer, IsOutage: true)];
        }
    }

    private static string? FindPage(Service service) =>
        service == Service.MainApi ? "/"
        : service == Service.AdminApi ? "/admin/login"
        : null;

    private async Task<HttpResponseMessage> GetAsync(Service service, string path, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, site.GetLocalAddress(service) + path);
        // The setting AllowedHosts also applies to these requests.
        request.Headers.Host = service == Service.AdminApi ? site.AdminHost : site.Host;
        var isInternal = path.StartsWith(InternalPrefix, StringComparison.Ordinal);
        var key = (isInternal ? null : settings["Management__Key"]) ?? settings["Internal__Secret"];
        if ((isInternal || path == HealthPath) && key is not null)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", key);
        return await _http.SendAsync(request, cancellationToken);
    }

    /// <summary>The answer of a service, or one of its checks. The checks are missing if <c>Management:Port</c> hides them.</summary>
    private sealed record Report(string? Status, string? Description, Dictionary<string, Report>? Checks);
}
