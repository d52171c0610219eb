using CliWrap;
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

    /// <summary>These have a program before the first start too, so that <c>--help</c> always works.</summary>
    public static IReadOnlyDictionary<string, IProjectMetadata> BuiltInWorkers { get; } =
        new Dictionary<string, IProjectMetadata>
        {
            ["admin-worker"] = new Projects.Admin_Worker(),
            ["main-worker"] = new Projects.Main_Worker(),
        };

    /// <summary>Runs the command on this console and returns its exit code.</summary>
    /// <exception cref="DistributedApplicationException">The command can't start. The message says what to do.</exception>
    public async Task<int> RunAsync()
    {
        // Reading the settings removes connection strings from this process, but the command keeps its copy: 'import' needs them.
        var inherited = ReadVariables();
        var folder = new Lazy<string>(() => DataSet.Choose(HostSettings.CreateBuilder(HostArguments)).Folder);
        var project = BuiltInWorkers.GetValueOrDefault(Worker) ?? FindOwnWorker(folder.Value);

        // Without a command, the program would start a second worker.
        if (Arguments is [] || (Arguments[0].StartsWith('-') && Arguments[0] is not ("--help" or "--version")))
        {
            throw new DistributedApplicationException(
                $"A command must follow {Worker}; '{Worker} --help' lists them. Put settings such as --production before {Worker}."
            );
        }

        var program = ProjectProgram.Find(project)
            ?? throw new DistributedApplicationException($"The program of {Worker} is missing. Start the platform with ./run first.");
        var command = Cli.Wrap(program.Command).WithArguments(Arguments).WithWorkingDirectory(program.WorkingDirectory);
        if (!Arguments.Contains("--help") && Arguments is not ["--version"])
            command = command.WithEnvironmentVariables(Combine(await ReadSettingsAsync(folder.Value), inherited));

        return await command.RunOnConsoleAsync();
    }

    /// <summary>Returns the environment variables of this process.</summary>
    public static Dictionary<string, string?> ReadVariables() =>
        Environment.GetEnvironmentVariables().Keys.Cast<string>().ToDictionary(name => name, Environment.GetEnvironmentVariable);

    /// <summary>
    /// Adds the settings of the platform to the operator's variables. The operator can replace what the worker inherited, but not what the
    /// AppHost gave it, and nothing that selects the data.
    /// </summary>
    /// <returns>The variables of the program. The value null removes an inherited one.</returns>
    public static Dictionary<string, string?> Combine(IReadOnlyList<WorkerSetting> settings, Dictionary<string, string?> inherited)
    {
        // Several variables can set one key, with a prefix or in another case.
        var given = settings
            .Where(setting => setting.IsFromAppHost)
            .Select(setting => HostSettings.ToKey(setting.Name))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var variables = inherited.ToDictionary(variable => variable.Key, variable => IsFixed(variable.Key) ? null : variable.Value);
        foreach (var setting in settings)
            variables[setting.Name] = variables.GetValueOrDefault(setting.Name) ?? setting.Value;
        return variables;

        bool IsFixed(string variable)
        {
            var key = HostSettings.ToKey(variable);
            return given.Contains(key) || Targets.Contains(key.Split(ConfigurationPath.KeyDelimiter)[0], StringComparer.OrdinalIgnoreCase);
        }
    }

    private OwnWorker FindOwnWorker(string folder)
    {
        var workers = OwnWorker.List(folder);
        var names = BuiltInWorkers.Keys.Concat(workers.Select(worker => worker.Name));
        return workers.Find(worker => worker.Name == Worker)
            ?? throw new DistributedApplicationException(
                $"'{Worker}' is neither a command nor a worker that has run with the data in {folder}. "
                    + $"Use one of these: backup, restore, repair, {string.Join(", ", names)}."
            );
    }

    private async Task<WorkerSetting[]> ReadSettingsAsync(string folder) =>
        await WorkerSettings.ReadAsync(folder, Worker)
        ?? throw new DistributedApplicationException(
            $"No platform is running {Worker} with the data in {folder}. Start it and wait until it is ready. "
                + $"If you started it with --production, --DataSet or --DataDirectory, put the same arguments before {Worker}."
        );
}
