namespace ProductPlatform.AppHost.Endpoints;

/// <summary>
/// Selects the ports of the platform. If a configured port is in use, the start fails. If a default port is in use, a free one replaces it,
/// and the console shows a message.
/// </summary>
internal sealed class Ports
{
    private const string DashboardUrls = "ASPNETCORE_URLS";
    private const int DefaultDashboardPort = 15080;
    private static readonly string[] OtlpEndpoints =
    [
        "ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL",
        "DOTNET_DASHBOARD_OTLP_ENDPOINT_URL",
        "ASPIRE_DASHBOARD_OTLP_HTTP_ENDPOINT_URL",
        "DOTNET_DASHBOARD_OTLP_HTTP_ENDPOINT_URL",
    ];

    // After a run was killed, its processes can use their ports for some more seconds.
    private static readonly TimeSpan MaxReleaseTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    private readonly IDistributedApplicationBuilder _builder;
    private readonly HashSet<int> _reserved = [];
    private readonly DateTimeOffset _deadline = TimeProvider.System.GetUtcNow() + MaxReleaseTime;

    private Ports(IDistributedApplicationBuilder builder) => _builder = builder;

    public int AdminApi { get; private set; }

    public int MainApi { get; private set; }

    // In tests, the orchestrator replaces all ports with random ones.
    private bool IsChecked => _builder.ExecutionContext.IsRunMode && _builder.Configuration["DcpPublisher:RandomizePorts"] is null;

    /// <summary>Selects the ports of the services and configures the port of the Aspire dashboard.</summary>
    /// <exception cref="DistributedApplicationException">A configured port is invalid or in use.</exception>
    public static async Task<Ports> ChooseAsync(IDistributedApplicationBuilder builder)
    {
        var ports = new Ports(builder);
        ports.AdminApi = await ports.SelectAsync("Ports:AdminApi", 8000, "admin-api");
        ports.MainApi = await ports.SelectAsync("Ports:MainApi", 5000, "main-api");
        await ports.ConfigureDashboardAsync();
        return ports;
    }

    /// <summary>Selects no ports for the services and the dashboard, because only the servers start.</summary>
    public static Ports ForServersOnly(IDistributedApplicationBuilder builder) => new(builder);

    /// <summary>Returns the configured port, the default port or, if that is in use, a free port.</summary>
    private async Task<int> SelectAsync(string key, int defaultPort, string service)
    {
        if (await GetConfiguredPortAsync(key) is { } configured)
            return configured;
        if (!IsChecked || await WaitUntilFreeAsync(defaultPort))
            return Reserve(defaultPort);

        var free = LoopbackPort.Find();
        var reason = IsForbidden(defaultPort) ? "not allowed by the system" : "in use";
        await Console.Out.WriteLineAsync(
            $"Port {defaultPort} is {reason}, so {service} listens on port {free}. Set {key} to choose another port."
        );
        return Reserve(free);
    }

    /// <summary>Returns the configured port; null if none is configured.</summary>
    public async Task<int?> GetConfiguredPortAsync(string key)
    {
        if (_builder.Configuration[key] is not { Length: > 0 } text)
            return null;
        if (!int.TryParse(text, out var port) || port is <= 0 or > ushort.MaxValue)
            throw new DistributedApplicationException($"{key} = '{text}' is not a port number.");
        if (IsChecked && !await WaitUntilFreeAsync(port))
        {
            throw new DistributedApplicationException(
                IsForbidden(port)
                    ? $"The system doesn't allow this user to listen on port {port}. Set {key} to another port."
                    : $"Port {port} is in use. Stop the program that listens there, or set {key} to another port."
            );
        }

        return Reserve(port);
    }

    /// <summary>Sets the dashboard's address from Ports:Dashboard or the launch profile. The OTLP endpoint gets a free port.</summary>
    private async Task ConfigureDashboardAsync()
    {
        if (!IsChecked)
            return;

        const string key = "Ports:Dashboard";
        var profile = _builder.Configuration[DashboardUrls]?.Split(';')[0] is { Length: > 0 } url ? ParseAddress(url) : null;
        var port = await SelectAsync(key, profile?.Port ?? DefaultDashboardPort, "the Aspire dashboard");
        _builder.Configuration[DashboardUrls] = $"{profile?.Scheme ?? Uri.UriSchemeHttp}://localhost:{port}";

        if (OtlpEndpoints.All(endpoint => string.IsNullOrEmpty(_builder.Configuration[endpoint])))
            _builder.Configuration[OtlpEndpoints[0]] = $"http://localhost:{LoopbackPort.Find()}";
    }

    private static bool IsForbidden(int port) => LoopbackPort.Check(port) == PortState.Forbidden;

    private int Reserve(int port)
    {
        _reserved.Add(port);
        return port;
    }

    private static Uri ParseAddress(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var address)
            ? address
            : throw new DistributedApplicationException(
                $"{DashboardUrls} = '{url}' is not an address. Set it to one such as http://localhost:{DefaultDashboardPort}."
            );

    /// <summary>Waits until a port is free. The time limit <see cref="MaxReleaseTime"/> applies to all ports together.</summary>
    private async Task<bool> WaitUntilFreeAsync(int port)
    {
        if (_reserved.Contains(port) || IsForbidden(port))
            return false;
        if (LoopbackPort.IsFree(port))
            return true;
        if (TimeProvider.System.GetUtcNow() < _deadline)
        {
            await Console.Out.WriteLineAsync(
                $"Port {port} is in use. Waiting for its release, in case it belongs to a run that is ending."
            );
        }

        using var timer = new PeriodicTimer(CheckInterval);
        while (!LoopbackPort.IsFree(port))
        {
            if (TimeProvider.System.GetUtcNow() > _deadline)
                return false;
            await timer.WaitForNextTickAsync(CancellationToken.None);
        }
        return true;
    }
}
