using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace ProductPlatform.Server.Servers;

/// <summary>
/// The RabbitMQ of this machine. The platform adds a virtual host and an account. The packages listen on all addresses, so an unused
/// broker is also restricted to loopback.
/// </summary>
internal static class LocalBroker
{
    public const string Package = "rabbitmq-server";
    public const string Unit = "rabbitmq-server.service";
    public const string Data = "/var/lib/rabbitmq/mnesia";

    /// <summary>The name of the virtual host and of the account.</summary>
    public const string Name = "productplatform";

    /// <summary>AMQP, the name server of Erlang, and the port of the command-line tools.</summary>
    public static readonly int[] Ports = [5672, 4369, 25672];

    private const string Setting = "ConnectionStrings__messaging";
    private const string Folder = "/etc/rabbitmq";
    private const string OwnConfiguration = $"{Folder}/conf.d/50-productplatform.conf";

    /// <summary>Whether <c>install</c> provides the broker, because the settings name no other.</summary>
    public static bool IsManaged(SettingsFile settings) =>
        settings[Setting] is { } url ? url.EndsWith($"@127.0.0.1/{Name}", StringComparison.Ordinal) : settings["RABBIT_MQ_URL"] is null;

    /// <summary>Whether the services use a broker on this machine.</summary>
    public static bool IsUsed(SettingsFile settings) =>
        IsManaged(settings)
        || (Uri.TryCreate(settings[Setting] ?? settings["RABBIT_MQ_URL"], UriKind.Absolute, out var url) && url.IsLoopback);

    /// <summary>Whether <c>install</c> has found the broker new or unused, and has configured it.</summary>
    public static bool IsOwn(SettingsFile settings) => IsManaged(settings) && File.Exists(OwnConfiguration);

    /// <summary>Whether the disk of the broker has room for a start.</summary>
    public static bool HasRoom() => Disk.Find(Data).AvailableFreeSpace > 200 * Disk.Mebibyte;

    /// <summary>Reads the names from the data, so the broker doesn't have to run.</summary>
    public static List<string> ListVirtualHosts() =>
        [
            .. from node in Directory.Exists(Data) ? Directory.GetDirectories(Data) : []
            let stores = Path.Combine(node, "msg_stores", "vhosts")
            from store in Directory.Exists(stores) ? Directory.GetDirectories(stores) : []
            let file = new FileInfo(Path.Combine(store, ".vhost"))
            where file is { Exists: true, LinkTarget: null }
            let name = File.ReadAllText(file.FullName)
            // A damaged file has no name.
            where name.Length > 0 && !name.Any(letter => char.IsControl(letter) || letter == '\uFFFD')
            select name,
        ];

    /// <summary>Whether the broker runs, but has lost the virtual host of the platform.</summary>
    public static async Task<bool> LacksDefinitionsAsync(CancellationToken cancellationToken) =>
        await Tool.Create("rabbitmqctl", "list_vhosts", "--silent").TryRunAsync(cancellationToken) is { } names
        && !names.Split('\n').Contains(Name);

    public static async Task<bool> HasDownQueuesAsync(CancellationToken cancellationToken) =>
        await Tool.Create("rabbitmqctl", "list_queues", "state", "--vhost", Name, "--silent").TryRunAsync(cancellationToken) is { } states
        && states.Split('\n').Any(state => state is "down" or "noproc" or "crashed");

    public static async Task<string?> FindProblemAsync(CancellationToken cancellationToken) =>
        !await Systemd.ExistsAsync(Unit, cancellationToken) && await Listeners.FindProgramAsync(Ports[0], cancellationToken) is { } program
            ? $"RabbitMQ needs port {Ports[0]}, which {program} uses. Stop it, or set {Setting} in {Paths.Settings}."
            : null;

    /// <summary>Restricts a new or unused broker to this machine. It runs before the package is installed, which starts the broker.</summary>
    public static async Task RestrictAsync(CancellationToken cancellationToken)
    {
        if (!File.Exists(OwnConfiguration) && !await IsUnusedAsync(cancellationToken))
            return;

        if (Listeners.FindPublic(Ports).Count > 0 && await Systemd.ExistsAsync(Unit, cancellationToken))
            await Systemd.RunAsync(["stop", Unit, "epmd.socket", "epmd.service"], cancellationToken);

        // This file is first, because it tells a repeated installation that the other changes are its own.
        AtomicFile.Write(
            OwnConfiguration,
            """
            # ProductPlatform: only this machine can connect, and the broker fits into a small server.
            listeners.tcp.1 = 127.0.0.1:5672
            distribution.listener.interface = 127.0.0.1
            vm_memory_high_watermark.absolute = 512MB
            raft.wal_max_size_bytes = 33554432

            """
        );
        // The queues belong to the node name, which must not change with the host name.
        Files.AppendLine($"{Folder}/rabbitmq-env.conf", "NODENAME=rabbit@localhost");
        // Busy waiting would take processor time from the services. Erlang would reserve tables for a million processes, and keep freed memory.
        Files.AppendLine(
            $"{Folder}/rabbitmq-env.conf",
            "SERVER_ADDITIONAL_ERL_ARGS=\"+sbwt none +sbwtdcpu none +sbwtdio none +P 32768 +Q 8192 +MMmcs 0\""
        );
        RestrictHelperNodes();
        AtomicFile.Write($"{Paths.Units}/epmd.socket.d/loopback.conf", "[Socket]\nListenStream=\nListenStream=127.0.0.1:4369\n");
        await Systemd.ReloadAsync(cancellationToken);
    }

    /// <summary>
    /// rabbitmqctl and a short-lived node that the broker starts every minute each open a port, and don't read rabbitmq.conf.
    /// A running broker applies this at its next start.
    /// </summary>
    public static void RestrictHelperNodes() =>
        Files.AppendLine(
            $"{Folder}/rabbitmq-env.conf",
            "export ERL_AFLAGS=\"-kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none\""
        );

    /// <summary>Creates the virtual host and the account, with the password of the settings.</summary>
    public static async Task PrepareAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        await Systemd.RunAsync(["enable", "--now", Unit], cancellationToken);
        settings.SetDefault(Setting, $"amqp://{Name}:{InitialSettings.CreateSecret()}@127.0.0.1/{Name}");
        settings.Set("Messaging__DeliveryLimitPolicy", "true");
        settings.Save();

        var password = Uri.UnescapeDataString(new UriBuilder(settings[Setting]!).Password);
        // rabbitmqctl 4.0 waits forever for definitions on standard input. It runs as the broker's user.
        var folder = $"/run/productplatform-{Guid.NewGuid():n}";
        Disk.CreatePrivateFolder(folder);
        try
        {
            var file = Path.Combine(folder, "definitions.json");
            AtomicFile.WritePrivate(file, CreateDefinitions(password));
            await Tool.Create("chown", "rabbitmq", file, folder).RunAsync(cancellationToken);
            await Tool.Create("rabbitmqctl", "import_definitions", file).RunAsync(cancellationToken);
        }
        finally
        {
            Disk.DeleteFolder(folder);
        }
    }

    /// <summary>Sets the policies of this version. The services also work without them, so a stopped broker doesn't prevent an upgrade.</summary>
    public static async Task UpdatePoliciesAsync(CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(TimeSpan.FromMinutes(1));
        try
        {
            foreach (var arguments in BrokerPolicies.CreateCommands(Name))
                await Tool.Create("rabbitmqctl", arguments).RunAsync(timeout.Token);
        }
        catch (Exception exception)
            when (exception is OperationException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            await Console.Error.WriteLineAsync(
                "The policies of the broker weren't updated. When it runs, repeat 'productplatform install'.",
                CancellationToken.None
            );
        }
    }

    /// <summary>An import only adds to the existing definitions. Unlike <c>add_user</c>, it shows no password in the list of processes.</summary>
    private static string CreateDefinitions(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(4);
        var user = new
        {
            name = Name,
            password_hash = Convert.ToBase64String([.. salt, .. SHA256.HashData([.. salt, .. Encoding.UTF8.GetBytes(password)])]),
            hashing_algorithm = "rabbit_password_hashing_sha256",
            tags = "",
        };
        var permission = new
        {
            user = Name,
            vhost = Name,
            configure = ".*",
            write = ".*",
            read = ".*",
        };
        return JsonSerializer.Serialize(
            new
            {
                vhosts = new[] { new { name = Name } },
                users = new[] { user },
                permissions = new[] { permission },
                policies = BrokerPolicies.Read(Name),
            }
        );
    }

    /// <summary>Whether the broker has no configuration, and nothing but its default account and virtual host.</summary>
    private static async Task<bool> IsUnusedAsync(CancellationToken cancellationToken)
    {
        var hasVariables = Files.Read($"{Folder}/rabbitmq-env.conf").Split('\n').Any(line => line.Trim() is [not '#', ..]);
        if (hasVariables || (Directory.Exists(Folder) && Directory.GetFiles(Folder, "*.conf*", SearchOption.AllDirectories).Length > 1))
            return false;
        if (!Directory.Exists(Data) || Directory.GetFileSystemEntries(Data).Length == 0)
            return true;

        // A broker that has data but doesn't run can't show that it is unused.
        return await ListAsync("list_vhosts") == "/"
            && await ListAsync("list_queues") == ""
            && await ListAsync("list_users") == "guest\t[administrator]";

        Task<string?> ListAsync(string command) => Tool.Create("rabbitmqctl", command, "--silent").TryRunAsync(cancellationToken);
    }
}
