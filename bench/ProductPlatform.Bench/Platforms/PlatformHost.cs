using System.Collections.Concurrent;
using System.Globalization;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Bench.Platforms;

/// <param name="Products">The number of products in the catalogue.</param>
internal sealed record PlatformKind(int Products)
{
    /// <summary>Whether the shop has descriptions and many categories. It then keeps its page cache at every size.</summary>
    public bool HasCategories { get; init; }

    /// <summary>Whether the products of those categories have eight attributes.</summary>
    public bool HasAttributes { get; init; }

    /// <summary>Whether it has few users, and descriptions of 1,000 characters.</summary>
    public bool IsQuiet { get; init; }

    /// <summary>Whether it runs the programs of <see cref="BenchOptions.Against"/>. They get today's schema, as after a rollback.</summary>
    public bool IsReleased { get; init; }
}

/// <summary>Manages the servers, the platforms by the size of their catalogue, and the databases of the limits.</summary>
internal sealed class PlatformHost : IAsyncDisposable
{
    private readonly string _directory;
    private readonly ShippedPrograms? _released;
    private readonly ConcurrentDictionary<PlatformKind, Platform> _platforms = [];
    private Scenario? _limits;
    private int _started;

    private PlatformHost(ServerPair servers, string directory, BenchOptions options, ShippedPrograms? released) =>
        (Servers, _directory, Options, _released) = (servers, directory, options, released);

    /// <summary>The options of the workload that is running.</summary>
    internal BenchOptions Options { get; set; }

    internal ServerPair Servers { get; }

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
        var released = options.Against is { } commit ? await ShippedPrograms.UnpackReleaseAsync(commit) : null;
        options.OnProgress("Starting MySQL and RabbitMQ");
        var directory = Directory.CreateTempSubdirectory("productplatform-bench-").FullName;
        return new PlatformHost(await ServerPair.StartAsync(directory), directory, options, released);
    }

    /// <summary>
    /// Returns the platform with a catalogue of this size and starts it if necessary. Stops all others except <paramref name="kept"/>.
    /// </summary>
    internal Task<Platform> UseAsync(int products, params int[] kept) =>
        UseAsync(new PlatformKind(products), [.. kept.Select(size => new PlatformKind(size))]);

    internal async Task<Platform> UseAsync(PlatformKind kind, params PlatformKind[] kept)
    {
        await StopAllExceptAsync([kind, .. kept]);
        return await GetOrStartAsync(kind);
    }

    /// <summary>Returns today's platform and that of the release, and stops all others. They start together, so they have the same age.</summary>
    internal async Task<(Platform Today, Platform Released)> UseBothAsync(PlatformKind kind)
    {
        var released = kind with { IsReleased = true };
        await StopAllExceptAsync(kind, released);
        var both = await Task.WhenAll(GetOrStartAsync(kind), GetOrStartAsync(released));
        return (both[0], both[1]);
    }

    private async Task<Platform> GetOrStartAsync(PlatformKind kind)
    {
        if (_platforms.TryGetValue(kind, out var platform))
            return platform;

        Options.OnProgress($"Starting the services{(kind.IsReleased ? $" of {Options.Against}" : "")} with {kind.Products} products");
        var number = ++_started;
        var programs = kind.IsReleased ? _released! : new ShippedPrograms(Options.Programs);
        var variables = programs.GetVariables();
        variables["OTEL_EXPORTER_OTLP_ENDPOINT"] = "";
        variables["Pictures__Folder"] = Directory.CreateDirectory(Path.Combine(_directory, $"pictures-{number}")).FullName;
        var fleet = new FleetOptions(Replicas: 1)
        {
            AccountSuffix = $"-{number}",
            Program = programs.GetPath,
            Environment = variables,
        };
        return _platforms[kind] = await Platform.StartAsync(
            await Scenario.CreateAsync(Servers),
            fleet,
            kind,
            Options.Users,
            ServerProcesses
        );
    }

    /// <summary>Runs limit L2.</summary>
    internal async Task<Sample> WriteRowsAsync(RowKind kind, TimeSpan time)
    {
        var limits = _limits ??= await Scenario.CreateAsync(Servers);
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

    internal async Task StopAllExceptAsync(params PlatformKind[] kept)
    {
        foreach (var (kind, platform) in _platforms.Where(platform => !kept.Contains(platform.Key)).ToList())
        {
            _platforms.TryRemove(kind, out _);
            await platform.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAllExceptAsync();
        if (_limits is not null)
            await _limits.DisposeAsync();
        await Servers.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }
}
