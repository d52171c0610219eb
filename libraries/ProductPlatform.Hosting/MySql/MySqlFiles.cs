using CliWrap;
using Microsoft.Extensions.Logging;
using ProductPlatform.Database.Schema;
using ProductPlatform.Operations;

namespace ProductPlatform.Hosting.MySql;

/// <summary>Creates the data directory and the configuration files of a native MySQL server.</summary>
internal sealed partial class MySqlFiles(MySqlProgram program, string directory)
{
    private const string LogFileSize = "--innodb-log-file-size=64M";

    private string Data => Path.Combine(directory, "data");

    private string Temporary => Path.Combine(directory, "tmp");

    private string InitFile => Path.Combine(directory, "init.sql");

    /// <summary>The file that contains the process ID of the running server.</summary>
    public string PidFile => Path.Combine(directory, "server.pid");

    public IEnumerable<string> Arguments(int port) =>
        [
            "--no-defaults",
            $"--datadir={Data}",
            $"--tmpdir={Temporary}",
            $"--pid-file={PidFile}",
            $"--init-file={InitFile}",
            "--bind-address=127.0.0.1",
            $"--port={port}",
            // Disables the socket file, because the length of its path is limited to 107 bytes.
            "--socket=",
            "--skip-name-resolve",
            "--skip-log-bin",
            "--character-set-server=utf8mb4",
            $"--collation-server={(program.IsMariaDb ? DatabaseCollation.MariaDb : DatabaseCollation.MySql)}",
            "--max-connections=500",
            "--performance-schema=OFF",
            .. program.IsMariaDb
                ? [LogFileSize, "--silent-startup"]
                : new[] { "--mysqlx=OFF", "--secure-file-priv=NULL", "--log-error-verbosity=2" },
            .. RootArguments,
        ];

    // Both servers refuse to start as root without this option.
    private static string[] RootArguments => Environment.IsPrivilegedProcess ? ["--user=root"] : [];

    /// <summary>Creates a missing data directory, and the file with the SQL statements that the server runs at every start.</summary>
    public async Task PrepareAsync(string password, IEnumerable<string> databases, ILogger logger, CancellationToken cancellationToken)
    {
        await OrphanedServer.StopAsync(PidFile, cancellationToken);
        Directory.CreateDirectory(Temporary);
        try
        {
            if (!Directory.Exists(Data))
                await InitializeAsync(logger, cancellationToken);
        }
        catch (OperationException exception) when (AppArmorProfile.FindAdvice(program, directory) is { } advice)
        {
            throw new OperationException($"{exception.Message}\n{advice}", exception);
        }

        AtomicFile.WritePrivate(InitFile, CreateStatements(password, databases));
    }

    /// <summary>Returns the statements that give root a password and let it connect from a host.</summary>
    public static string[] CreateRootStatements(string host, string password)
    {
        var quoted = $"'{password.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("'", "''", StringComparison.Ordinal)}'";
        return
        [
            $"CREATE USER IF NOT EXISTS 'root'@'{host}' IDENTIFIED BY {quoted};",
            $"ALTER USER 'root'@'{host}' IDENTIFIED BY {quoted};",
            $"GRANT ALL PRIVILEGES ON *.* TO 'root'@'{host}' WITH GRANT OPTION;",
            $"ALTER USER 'root'@'localhost' IDENTIFIED BY {quoted};",
        ];
    }

    // The file must have one statement per line. The statements run at every start, so that changed passwords and new databases are
    // applied.
    private static string CreateStatements(string password, IEnumerable<string> databases) =>
        string.Join(
            '\n',
            [
                .. CreateRootStatements("127.0.0.1", password),
                .. databases.Select(database => $"CREATE DATABASE IF NOT EXISTS `{database}`;"),
                "",
            ]
        );

    private async Task InitializeAsync(ILogger logger, CancellationToken cancellationToken)
    {
        Log.Initializing(logger, Data);
        // The directory is created under another name and renamed when it is complete, so that an interrupted run leaves no incomplete data
        // directory.
        var temporary = $"{Data}.new";
        if (Directory.Exists(temporary))
            Directory.Delete(temporary, recursive: true);
        string[] arguments = program.Initializer is null
            ? ["--initialize-insecure", $"--datadir={temporary}", "--skip-log-bin", "--secure-file-priv=NULL"]
            // The path is relative, because mariadb-install-db doesn't quote it in one of its commands.
            : [$"--datadir=./{Path.GetFileName(temporary)}", "--skip-test-db", "--skip-name-resolve", LogFileSize];
        await Cli.Wrap(program.Initializer ?? program.Server)
            .WithArguments(["--no-defaults", .. arguments, .. RootArguments])
            .WithWorkingDirectory(directory)
            // A starting server deletes all temporary tables in its temporary directory, so it must not share one with other servers. The
            // path is an environment variable, because mariadb-install-db doesn't quote options.
            .WithEnvironmentVariables(variables => variables.Set("TMPDIR", Temporary))
            .RunAsync(cancellationToken);
        Directory.Move(temporary, Data);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Creating the data directory {Directory}")]
        public static partial void Initializing(ILogger logger, string directory);
    }
}
