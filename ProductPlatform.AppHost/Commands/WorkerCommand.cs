using System.Diagnostics;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.AppHost.Commands;

/// <summary>An operator command for the running platform, such as <c>./run --production admin-worker dead-letters list</c>.</summary>
/// <param name="HostArguments">The arguments before the worker's name. They select the platform by its data folder.</param>
internal sealed record WorkerCommand(string[] HostArguments, string Worker, string[] Arguments)
{
    /// <summary>The settings and sections that decide which data a command changes.</summary>
    private static readonly string[] Targets =
    [
        .. SettingsCheck.DatabaseValues,
        "SECRET_NAME",
        "AWS_REGION",
        "RABBIT_MQ_URL",
        "Pictures",
        "Secrets",
        "Services",
    ];

    public static IReadOnlyDictionary<string, IProjectMetadata> Workers { get; } =
        new Dictionary<string, IProjectMetadata>
        {
            ["admin-worker"] = new Projects.Admin_Worker(),
            ["main-worker"] = new Projects.Main_Worker(),
        };

    /// <summary>Returns null if the arguments name no worker.</summary>
    public static WorkerCommand? Parse(string[] args)
    {
        var index = Array.FindIndex(args, Workers.ContainsKey);
        return index < 0 ? null : new WorkerCommand(args[..index], args[index], args[(index + 1)..]);
    }

    /// <summary>Runs the command on this console and returns its exit code.</summary>
    /// <exception cref="DistributedApplicationException">The command can't start. The message says what to do.</exception>
    public async Task<int> RunAsync()
    {
        // Without a command, the program would start a second worker.
        if (Arguments is [] || (Arguments[0].StartsWith('-') && Arguments[0] != "--help"))
        {
            throw new DistributedApplicationException(
                $"A command must follow {Worker}; '{Worker} --help' lists them. Put settings such as --production before {Worker}."
            );
        }

        var program =
            ProjectProgram.Find(Workers[Worker])
            ?? throw new DistributedApplicationException($"The program of {Worker} is missing. Start the platform with ./run first.");
        var start = new ProcessStartInfo(program.Command, Arguments) { WorkingDirectory = program.WorkingDirectory };
        if (!Arguments.Contains("--help"))
            await AddSettingsAsync(start.Environment);

        using var process = Process.Start(start)!;
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    private async Task AddSettingsAsync(IDictionary<string, string?> environment)
    {
        // The builder removes connection strings from this process, but the command keeps its copy: 'import' needs them.
        var folder = DataSet.Choose(HostSettings.CreateBuilder(HostArguments)).Folder;
        var settings =
            await WorkerSettings.ReadAsync(folder, Worker)
            ?? throw new DistributedApplicationException(
                $"No platform is running with the data in {folder}. Start it and wait until it is ready. "
                    + $"If you started it with --production, --DataSet or --DataDirectory, put the same arguments before {Worker}."
            );
        Apply(settings, environment);
    }

    /// <summary>
    /// Adds the settings of the platform to the operator's variables. The operator can replace what the worker inherited, but not what the
    /// AppHost gave it, and nothing that selects the data.
    /// </summary>
    internal static void Apply(IReadOnlyList<WorkerSetting> settings, IDictionary<string, string?> environment)
    {
        // Several variables can set one key, with a prefix or in another case.
        var given = settings
            .Where(setting => setting.IsFromAppHost)
            .Select(setting => HostSettings.ToKey(setting.Name))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var variable in environment.Keys.ToList())
        {
            var key = HostSettings.ToKey(variable);
            if (given.Contains(key) || Targets.Contains(key.Split(ConfigurationPath.KeyDelimiter)[0], StringComparer.OrdinalIgnoreCase))
                environment.Remove(variable);
        }

        foreach (var setting in settings)
            environment.TryAdd(setting.Name, setting.Value);
    }
}
