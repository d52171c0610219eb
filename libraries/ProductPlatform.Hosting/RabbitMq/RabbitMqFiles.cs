using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ProductPlatform.Operations;

namespace ProductPlatform.Hosting.RabbitMq;

/// <summary>Creates the directories and the configuration files of a native RabbitMQ broker.</summary>
internal sealed partial class RabbitMqFiles(RabbitMqProgram program, string directory)
{
    private const string WithoutBusyWaiting = "+sbwt none +sbwtdcpu none +sbwtdio none";

    private readonly int _distributionPort = LoopbackPort.Find();

    /// <summary>The port of the Erlang name server.</summary>
    public int EpmdPort { get; } = LoopbackPort.Find();

    /// <summary>The path of rabbitmqctl, which needs the same <see cref="Environment"/>.</summary>
    public string Control => program.Control;

    /// <summary>The data directory. The broker requires an absolute path and stores it. On Linux, this path doesn't change when the folder
    /// is moved.</summary>
    private string Data => OperatingSystem.IsLinux() ? "/proc/self/cwd/data" : GetPath("data");

    /// <summary>The file that contains the process ID of the running broker.</summary>
    public string PidFile => GetPath("server.pid");

    public IReadOnlyDictionary<string, string> Environment =>
        new Dictionary<string, string>
        {
            ["HOME"] = GetPath("home"),
            ["RABBITMQ_CONF_ENV_FILE"] = "/dev/null",
            // The data belongs to the node name. Other brokers can have the same name, because they use another name server.
            ["RABBITMQ_NODENAME"] = "productplatform@localhost",
            // The paths are relative to the working directory, because the scripts of the broker don't support all characters in paths.
            ["RABBITMQ_MNESIA_BASE"] = Data,
            ["RABBITMQ_LOG_BASE"] = "log",
            ["RABBITMQ_CONFIG_FILE"] = "rabbitmq.conf",
            ["RABBITMQ_GENERATED_CONFIG_DIR"] = "config",
            ["RABBITMQ_SCHEMA_DIR"] = "schema",
            ["RABBITMQ_ENABLED_PLUGINS_FILE"] = "enabled_plugins",
            ["RABBITMQ_PID_FILE"] = PidFile,
            ["RABBITMQ_DIST_PORT"] = $"{_distributionPort}",
            ["ERL_EPMD_PORT"] = $"{EpmdPort}",
            ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
            // The scripts of the broker could start a name server that never stops. The broker, its helper nodes and rabbitmqctl
            // each open a port, by default on all addresses.
            ["ERL_FLAGS"] = "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
            ["RABBITMQ_CTL_ERL_ARGS"] = WithoutBusyWaiting,
            ["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] = WithoutBusyWaiting,
        };

    public async Task PrepareAsync(int port, string password, CancellationToken cancellationToken)
    {
        await OrphanedServer.StopAsync(PidFile, cancellationToken);
        foreach (var folder in new[] { "home", "data", "log", "config", "schema" })
            Directory.CreateDirectory(GetPath(folder));
        await CorrectPathsAsync(cancellationToken);

        var cookie = GetPath("home/.erlang.cookie");
        if (!File.Exists(cookie))
            AtomicFile.WritePrivate(cookie, RandomNumberGenerator.GetHexString(40));
        await File.WriteAllTextAsync(GetPath("enabled_plugins"), "[].\n", cancellationToken);
        AtomicFile.WritePrivate(GetPath("definitions.json"), CreateDefinitions(password));
        await File.WriteAllTextAsync(
            GetPath("rabbitmq.conf"),
            $"""
            listeners.tcp.1 = 127.0.0.1:{port}
            loopback_users = none
            load_definitions = definitions.json
            log.console = true
            log.console.level = warning
            log.connection.level = error
            log.file = false
            disk_free_limit.absolute = 50MB
            vm_memory_high_watermark.absolute = 1GB
            max_message_size = 1048576
            raft.wal_max_size_bytes = 67108864

            """,
            cancellationToken
        );
    }

    /// <summary>Updates the stored paths of quorum queues. Otherwise, the broker doesn't find the queues after the folder was moved or
    /// copied.</summary>
    private async Task CorrectPathsAsync(CancellationToken cancellationToken)
    {
        foreach (var file in Directory.EnumerateFiles(GetPath("data"), "config", SearchOption.AllDirectories))
        {
            // Latin-1 preserves all bytes.
            var text = await File.ReadAllTextAsync(file, Encoding.Latin1, cancellationToken);
            var corrected = StoredDataPath().Replace(text, _ => $"\"{Data}/");
            if (corrected == text)
                continue;

            await File.WriteAllTextAsync($"{file}.new", corrected, Encoding.Latin1, cancellationToken);
            File.Move($"{file}.new", file, overwrite: true);
        }
    }

    [GeneratedRegex(@"""(?:(?:[^""\\]|\\.)*/)?data/(?=productplatform@localhost/)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex StoredDataPath();

    // The broker imports the definitions at every start, so that a changed password is applied. It creates the default user only at the
    // first start.
    private static string CreateDefinitions(string password) =>
        JsonSerializer.Serialize(
            new
            {
                users = new[] { CreateUser(NativeRabbitMqResource.UserName, password) },
                vhosts = new[] { new { name = "/" } },
                permissions = new[]
                {
                    new
                    {
                        user = NativeRabbitMqResource.UserName,
                        vhost = "/",
                        configure = ".*",
                        write = ".*",
                        read = ".*",
                    },
                },
                policies = BrokerPolicies.Read("/"),
            }
        );

    private static object CreateUser(string name, string password)
    {
        var salt = RandomNumberGenerator.GetBytes(4);
        var hash = SHA256.HashData([.. salt, .. Encoding.UTF8.GetBytes(password)]);
        return new
        {
            name,
            password_hash = Convert.ToBase64String([.. salt, .. hash]),
            hashing_algorithm = "rabbit_password_hashing_sha256",
            tags = "administrator",
        };
    }

    private string GetPath(string name) => Path.Combine(directory, name);
}
