using System.Net;
using System.Net.Sockets;
using CliWrap;
using CliWrap.Buffered;
using MySqlConnector;

namespace ProductPlatform.ReleaseCapture;

/// <summary>Runs <c>./run</c> of a built release with native servers and temporary data.</summary>
internal sealed class ReleasedPlatform(string checkout) : IAsyncDisposable
{
    public const string Password = "generated-0001-words";

    private const string MarkVariable = "PRODUCTPLATFORM_CAPTURE";

    private readonly string _work = Directory.CreateTempSubdirectory("capture-").FullName;
    private readonly int _mySqlPort = FindPort();
    private readonly int _brokerPort = FindPort();
    private readonly List<string> _paused = [];
    private CommandTask<CommandResult>? _run;

    public Uri Admin { get; } = new($"http://localhost:{FindPort()}");

    public Uri Shop { get; } = new($"http://localhost:{FindPort()}");

    public Uri Broker => new($"amqp://guest:{Password}@127.0.0.1:{_brokerPort}");

    public string DataRoot => Path.Combine(_work, "data");

    public async Task StartAsync(string environment)
    {
        var ready = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var output = PipeTarget.ToDelegate(line =>
        {
            if (line.Contains("The platform is ready", StringComparison.Ordinal))
                ready.TrySetResult();
            Console.WriteLine($"  {line}");
        });
        _run = (Run(environment) | (output, output)).WithValidation(CommandResultValidation.None).ExecuteAsync();
        if (await Task.WhenAny(ready.Task, _run.Task).WaitAsync(TimeSpan.FromMinutes(5)) != ready.Task)
            throw new InvalidOperationException("The release has exited before it was ready.");
    }

    public async Task StopAsync()
    {
        await ResumeAsync();
        if (_run is { Task.IsCompleted: false })
        {
            await SignalAsync("TERM", [$"{_run.ProcessId}"]);
            await _run;
        }
    }

    public async Task RestoreAsync(string backup) => await Run("Production", "restore", backup).ExecuteBufferedAsync();

    public async Task BackUpAsync(string target)
    {
        var backups = Path.Combine(_work, "backups");
        // The first shops had photos whose files aren't kept. The command reports them as an error, after it has written the backup.
        var result = await Run("Production", "backup", backups).WithValidation(CommandResultValidation.None).ExecuteBufferedAsync();
        Console.Write(result.StandardError);
        await Cli.Wrap("cp").WithArguments(["-R", Directory.GetDirectories(backups).Single(), target]).ExecuteAsync();
    }

    public async Task AddOwnerAsync(string name)
    {
        var program = FindProgram(checkout, "Admin.Worker");
        await Cli.Wrap("dotnet")
            .WithArguments([program, "create-superuser", "--no-input", "--username", name, "--email", $"{name}@example.com"])
            .WithEnvironmentVariables(variables =>
                variables
                    .Set(CreateVariables("Production"))
                    .Set("Admin__Password", Password)
                    .Set("ConnectionStrings__admindb", Connect("admindb"))
            )
            .ExecuteBufferedAsync();
    }

    public async Task<object?> ExecuteAsync(string database, string sql)
    {
        await using var connection = new MySqlConnection(Connect(database));
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Suspends the processes of this platform whose command line has a text.</summary>
    public async Task PauseAsync(string program)
    {
        var processes = Directory
            .GetDirectories("/proc")
            .Where(process => ReadFile($"{process}/environ").Split('\0').Contains($"{MarkVariable}={_work}"))
            .Where(process => ReadFile($"{process}/cmdline").Contains(program, StringComparison.Ordinal))
            .Select(process => Path.GetFileName(process))
            .ToList();
        _paused.AddRange(processes);
        await SignalAsync("STOP", processes);
    }

    public async Task ResumeAsync()
    {
        if (_paused.Count > 0)
            await SignalAsync("CONT", _paused);
        _paused.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(_work, recursive: true);
    }

    public static string FindProgram(string checkout, string project) =>
        Path.Combine(Directory.GetDirectories(Path.Combine(checkout, project, "bin", "Debug")).Single(), $"{project}.dll");

    private static async Task SignalAsync(string signal, List<string> processes) =>
        await Cli.Wrap("kill").WithArguments([$"-{signal}", .. processes]).ExecuteBufferedAsync();

    private static int FindPort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private static string ReadFile(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The folder is no process, or the process has exited or belongs to another user.
            return "";
        }
    }

    private string Connect(string database) => $"Server=127.0.0.1;Port={_mySqlPort};User ID=root;Password={Password};Database={database}";

    private Command Run(string environment, params string[] command) =>
        Cli.Wrap(Path.Combine(checkout, "run"))
            .WithArguments([
                "--no-build",
                "--Servers=native",
                $"--AppHost:DefaultDataDirectory={DataRoot}",
                $"--Parameters:mysql-password={Password}",
                $"--Parameters:messaging-password={Password}",
                $"--Parameters:admin-password={Password}",
                $"--Ports:MySql={_mySqlPort}",
                $"--Ports:RabbitMQ={_brokerPort}",
                $"--Ports:AdminApi={Admin.Port}",
                $"--Ports:MainApi={Shop.Port}",
                $"--Ports:Dashboard={FindPort()}",
                .. command,
            ])
            .WithEnvironmentVariables(CreateVariables(environment));

    private Dictionary<string, string?> CreateVariables(string environment) =>
        new()
        {
            [MarkVariable] = _work,
            ["ASPNETCORE_ENVIRONMENT"] = environment,
            ["DOTNET_ENVIRONMENT"] = environment,
            // The folder of the user secrets.
            ["APPDATA"] = _work,
            ["SECRET_NAME"] = "",
            ["AWS_EC2_METADATA_DISABLED"] = "true",
            // A repair would deliver the product of the dead letter before the backup.
            ["Consistency__Repair"] = "false",
        };
}
