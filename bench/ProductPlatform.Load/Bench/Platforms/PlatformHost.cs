using System.Globalization;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Processes;
using ProductPlatform.Server.Platform;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Load.Bench.Platforms;

/// <param name="Products">The number of products in the catalogue.</param>
/// <param name="ExportsTelemetry">Whether the services export traces, metrics and logs, with the default settings.</param>
internal sealed record PlatformKind(int Products, bool ExportsTelemetry = false)
{
    /// <summary>Whether the shop has descriptions and many categories. It then keeps its page cache at every size.</summary>
    public bool HasCategories { get; init; }

    /// <summary>Whether it has few users, and descriptions of 1,000 characters.</summary>
    public bool IsQuiet { get; init; }

    /// <summary>Whether each product has a history entry, a like and their inbox rows, all at least an hour old.</summary>
    public bool HasHistory { get; init; }

    /// <summary>The pause between two comparisons of the services; null for that of a deployment.</summary>
    public TimeSpan? ComparisonInterval { get; init; }

    /// <summary>An environment variable for all services; null for none.</summary>
    public KeyValuePair<string, string>? Setting { get; init; }

    /// <summary>The programs of another version; null for those of this run.</summary>
    public ShippedPrograms? Programs { get; init; }
}

/// <summary>Manages the servers, the platforms by the size of their catalogue, and the databases of the limits.</summary>
internal sealed class PlatformHost : IAsyncDisposable
{
    private readonly string _directory;
    private readonly Dictionary<PlatformKind, Platform> _platforms = [];
    private TelemetryReceiver? _receiver;
    private Scenario? _limits;
    private int _started;

    private PlatformHost(ServerPair servers, string directory, BenchOptions options) =>
        (Servers, _directory, Options) = (servers, directory, options);

    /// <summary>The options of the workload that is running.</summary>
    internal BenchOptions Options { get; set; }

    internal ServerPair Servers { get; }

    /// <summary>The size of all traces that the platforms have exported.</summary>
    internal long TraceBytes => _receiver?.TraceBytes ?? 0;

    /// <summary>The process IDs of the servers by name.</summary>
    private IReadOnlyDictionary<string, int> ServerProcesses =>
        Directory
            .EnumerateFiles(_directory, "server.pid", SearchOption.AllDirectories)
            .ToDictionary(
                file => Path.GetFileName(Path.GetDirectoryName(file)!).StartsWith("mysql", StringComparison.Ordinal) ? "MySQL" : "RabbitMQ",
                file => int.Parse(File.ReadAllText(file).Trim(), CultureInfo.InvariantCulture)
            );

    internal static async Task<PlatformHost> StartAsync(BenchOptions options)
    {
        options.OnProgress("Starting MySQL and RabbitMQ");
        var directory = Directory.CreateTempSubdirectory("productplatform-bench-").FullName;
        return new PlatformHost(await ServerPair.StartAsync(directory), directory, options);
    }

    /// <summary>
    /// Returns the platform with a catalogue of this size and starts it if necessary. Stops all others except <paramref name="kept"/>.
    /// </summary>
    internal Task<Platform> UseAsync(int products, params int[] kept) =>
        UseAsync(new PlatformKind(products), [.. kept.Select(size => new PlatformKind(size))]);

    internal async Task<Platform> UseAsync(PlatformKind kind, params PlatformKind[] kept)
    {
        await StopAllExceptAsync([kind, .. kept]);
        if (!_platforms.TryGetValue(kind, out var platform))
        {
            Options.OnProgress($"Starting the services with {kind.Products} products");
            var programs = kind.Programs ?? new ShippedPrograms(Options.Programs, $"{RuntimeSettings.Heap} {RuntimeSettings.Compiler}");
            var fleet = new FleetOptions(Replicas: 1)
            {
                AccountSuffix = $"-{++_started}",
                Program = programs.GetPath,
                ComparisonInterval = kind.ComparisonInterval,
                Environment = (await GetEnvironmentAsync(kind))
                    .Concat(programs.GetVariables())
                    .Concat(kind.Setting is { } setting ? [setting] : [])
                    .Append(new("Webhooks__AllowedHosts", WebhookReceiver.Host))
                    .Append(new("Pictures__Folder", Directory.CreateDirectory(Path.Combine(_directory, $"pictures-{_started}")).FullName))
                    .ToDictionary(),
            };
            platform = await Platform.StartAsync(await Scenario.CreateAsync(Servers), fleet, kind, Options.Users, ServerProcesses);
            _platforms.Add(kind, platform);
        }

        return platform;
    }

    private async Task<Dictionary<string, string>> GetEnvironmentAsync(PlatformKind kind)
    {
        // The workloads of larger catalogues repeat their requests, and a cached page would hide their work.
        if (kind.Products >= Options.TenthCatalogue && !kind.HasCategories)
            return new() { ["OTEL_EXPORTER_OTLP_ENDPOINT"] = "", ["PageCache__Megabytes"] = "0" };

        if (!kind.ExportsTelemetry)
            return new() { ["OTEL_EXPORTER_OTLP_ENDPOINT"] = "" };

        _receiver ??= await TelemetryReceiver.StartAsync();
        return new() { ["OTEL_EXPORTER_OTLP_ENDPOINT"] = _receiver.Address, [BenchCommand.LogLevelVariable] = "Information" };
    }

    /// <summary>Creates databases with the platform's schema and a virtual host for the limits.</summary>
    internal async Task<Scenario> GetLimitServersAsync() => _limits ??= await Scenario.CreateAsync(Servers);

    /// <summary>Runs limit L2.</summary>
    internal async Task<Sample> WriteRowsAsync(RowKind kind, TimeSpan time)
    {
        var limits = await GetLimitServersAsync();
        return await LimitProgram.RunAsync<Sample>(
            kind == RowKind.Like ? limits.MainDatabase : limits.AdminDatabase,
            "rows",
            "--kind",
            $"{kind}",
            "--warm-up",
            LimitCommand.Seconds(Options.WarmUp / 2),
            "--seconds",
            LimitCommand.Seconds(time)
        );
    }

    /// <summary>Runs limit L3 with the same number of messages as the platform.</summary>
    internal async Task<QueueSamples> ConsumeAsync() =>
        await LimitProgram.RunAsync<QueueSamples>((await GetLimitServersAsync()).Broker, "queue", "--messages", $"{Options.Messages}");

    internal async Task StopAllExceptAsync(params PlatformKind[] kept)
    {
        foreach (var (kind, platform) in _platforms.Where(platform => !kept.Contains(platform.Key)).ToList())
        {
            _platforms.Remove(kind);
            await platform.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAllExceptAsync();
        if (_limits is not null)
            await _limits.DisposeAsync();
        if (_receiver is not null)
            await _receiver.DisposeAsync();
        await Servers.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }
}
