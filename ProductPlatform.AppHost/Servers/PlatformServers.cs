using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Hosting.MySql;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.AppHost.Servers;

/// <summary>The database server and the broker, which can be containers, native programs or external servers.</summary>
internal sealed record PlatformServers(DatabaseServer MySql, IResourceBuilder<IResourceWithConnectionString> Messaging)
{
    // The versions are fixed, because the stored data must remain usable after an update of the Aspire packages.
    internal const string MySqlImageTag = "9.7";
    internal const string RabbitMqImageTag = "4.3";

    internal const string MainDbName = "maindb";
    internal const string AdminDbName = "admindb";

    internal const string MySqlName = "mysql";
    internal const string MessagingName = "messaging";
    private const string MySqlPort = "Ports:MySql";
    private const string RabbitMqPort = "Ports:RabbitMQ";

    private static readonly string[] Connections = [MainDbName, AdminDbName, MessagingName];

    /// <summary>Adds the servers of the configured or detected kind, with the data that the settings select.</summary>
    /// <exception cref="DistributedApplicationException">The servers can't be used. The message says what to do.</exception>
    public static async Task<PlatformServers> AddMySqlAndRabbitMqAsync(IDistributedApplicationBuilder builder, Ports ports)
    {
        // The published application runs on other machines, which may not have the native programs.
        if (builder.ExecutionContext.IsPublishMode)
            return await AddPublishedAsync(builder, ports);

        SettingsCheck.CheckPasswords(builder.Configuration);
        var configured = ServerSource.FindConfigured(builder.Configuration, Connections);
        var dataSet = DataSet.Choose(builder);
        if (configured == ServerKind.External)
            return await AddExternalAsync(builder, dataSet);

        var data = dataSet.Acquire(builder.Environment);
        // The service provider disposes objects that a factory has created. This happens after the servers have stopped.
        builder.Services.AddSingleton(_ => data);
        var installation = Installation.Read(data.Path);
        var engine = await ServerSource.ChooseEngineAsync(builder.Configuration, configured, installation, ServerPrograms.AreAvailable());
        await UseAsync(builder, dataSet, installation, engine is null ? ServerKind.Native : ServerKind.Containers);
        return engine is null
            ? await AddNativeAsync(builder, ports, data, installation)
            : await AddContainersAsync(builder, ports, engine, dataSet, installation);
    }

    /// <summary>Selects the folder for the files of the services, and says on the console which data and settings apply.</summary>
    private static async Task UseAsync(IDistributedApplicationBuilder builder, DataSet dataSet, Installation installation, ServerKind kind)
    {
        builder.UseDataFolder(installation.Folder);
        var ignored = SettingsCheck.FindIgnored(builder.Configuration, kind, Connections);
        foreach (var line in ignored.Concat(Describe(dataSet, installation, kind)))
            await Console.Out.WriteLineAsync(line);
    }

    private static IEnumerable<string> Describe(DataSet dataSet, Installation installation, ServerKind kind)
    {
        if (dataSet.Notice is { } notice)
            yield return notice;
        if (installation.Folder != dataSet.Folder)
            yield return $"Another run uses {dataSet.Folder}, so this one has separate data in {installation.Folder}.";
        if (installation.Servers is { } recorded && recorded != kind)
            yield return $"This run doesn't use the databases that {installation.Folder} has for Servers = {recorded.ToSetting()}.";
        if (kind == ServerKind.Native && Installation.FindDatabaseFolders(installation.Folder) is [])
            yield return $"{installation.Folder} has no databases yet.";
    }

    private static async Task<PlatformServers> AddExternalAsync(IDistributedApplicationBuilder builder, DataSet dataSet)
    {
        var installation = Installation.Read(dataSet.Folder);
        await UseAsync(builder, dataSet, installation, ServerKind.External);
        try
        {
            // Without the record, a start of Production that lacks the connection strings would publish an empty shop.
            installation.Save(builder.Environment, ServerKind.External);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // External servers need no writable folder, and several runs can share one.
        }

        return new(
            new DatabaseServer(name => builder.AddConnectionString(name)) { IsExternal = true },
            builder.AddConnectionString(MessagingName)
        );
    }

    private static async Task<PlatformServers> AddPublishedAsync(IDistributedApplicationBuilder builder, Ports ports)
    {
        var mysql = (await AddMySqlAsync(builder, ports)).WithDataVolume();
        var messaging = (await AddRabbitMqAsync(builder, ports))
            .WithDataVolume()
            // The queues belong to the node name. By default, it contains the host name, which changes with the container.
            .WithEnvironment(
                "RABBITMQ_NODENAME",
                builder.AddParameter("messaging-node-name", "messaging@localhost", publishValueAsDefault: true)
            );
        return new(new DatabaseServer(name => mysql.AddDatabase(name)), messaging);
    }

    private static async Task<PlatformServers> AddContainersAsync(
        IDistributedApplicationBuilder builder,
        Ports ports,
        ContainerEngine engine,
        DataSet dataSet,
        Installation installation
    )
    {
        var mysql = await AddMySqlAsync(builder, ports);
        var messaging = await AddRabbitMqAsync(builder, ports);
        var resetsPasswords = PasswordReset.IsRequested(builder.Configuration);
        var (volumes, areNew) = await new DataVolumes(engine, Console.Out).OpenAsync(
            dataSet,
            installation,
            VolumeNameGenerator.Generate(mysql, "data"),
            builder.Configuration["Volumes"]
        );
        (installation with { Volumes = volumes }).Save(builder.Environment, ServerKind.Containers);

        // Each container has the name of its volume, so the engine refuses a second server on it, even if two runs start at the same time.
        mysql.WithDataVolume(volumes.Database).WithContainerName(volumes.Database);
        messaging.WithDataVolume(volumes.Broker).WithContainerName(volumes.Broker);
        messaging.OnResourceReady((_, _, _) => SetPoliciesAsync(engine, volumes.Broker));
        if (resetsPasswords && !areNew)
        {
            mysql.WithPasswordReset();
            messaging.WithPasswordReset();
        }

        return new(new DatabaseServer(name => mysql.AddDatabase(name)), messaging);
    }

    /// <summary>A file with definitions would keep the image from creating its account, so the policies are set after the start.</summary>
    private static async Task SetPoliciesAsync(ContainerEngine engine, string container)
    {
        try
        {
            foreach (var arguments in BrokerPolicies.CreateCommands("/"))
                await engine.RunAsync(["exec", "--user=rabbitmq", container, "rabbitmqctl", .. arguments]);
        }
        catch (DistributedApplicationException exception)
        {
            await Console.Out.WriteLineAsync(
                $"The policies of the broker weren't set, and the next start tries again: {exception.Message}"
            );
        }
    }

    private static async Task<IResourceBuilder<MySqlServerResource>> AddMySqlAsync(IDistributedApplicationBuilder builder, Ports ports) =>
        builder
            .AddMySql(MySqlName, builder.AddSecret("mysql-password"), await ports.GetConfiguredPortAsync(MySqlPort))
            .WithImageTag(MySqlImageTag);

    private static async Task<IResourceBuilder<RabbitMQServerResource>> AddRabbitMqAsync(
        IDistributedApplicationBuilder builder,
        Ports ports
    ) =>
        builder
            .AddRabbitMQ(
                MessagingName,
                password: builder.AddSecret("messaging-password"),
                port: await ports.GetConfiguredPortAsync(RabbitMqPort)
            )
            .WithImageTag(RabbitMqImageTag)
            .WithManagementPlugin();

    private static async Task<PlatformServers> AddNativeAsync(
        IDistributedApplicationBuilder builder,
        Ports ports,
        DataFolder data,
        Installation installation
    )
    {
        var programs = ServerPrograms.Find();
        var databaseFolder = NativeMySql.GetFolderName(MySqlName, programs.MySql);
        NativeData.Check(installation, databaseFolder, programs.MySql.Server);
        var mySqlPort = await ports.GetConfiguredPortAsync(MySqlPort) ?? LoopbackPort.Find();
        var rabbitMqPort = await ports.GetConfiguredPortAsync(RabbitMqPort) ?? LoopbackPort.Find();

        var mysql = builder.AddNativeMySql(MySqlName, programs.MySql, data, builder.AddSecret("mysql-password"), mySqlPort);
        var messaging = builder.AddNativeRabbitMq(
            MessagingName,
            programs.RabbitMq,
            data,
            builder.AddSecret("messaging-password"),
            rabbitMqPort
        );
        (installation with { Folders = [databaseFolder, MessagingName] }).Save(builder.Environment, ServerKind.Native);
        return new(new DatabaseServer(name => mysql.AddDatabase(name)), messaging);
    }
}

internal static class PlatformServersExtensions
{
    /// <summary>
    /// Adds the connection string of the broker to a service. The native broker has a policy without a delivery limit, and the service must
    /// know this.
    /// </summary>
    public static IResourceBuilder<ProjectResource> WithBroker(
        this IResourceBuilder<ProjectResource> service,
        IResourceBuilder<IResourceWithConnectionString> messaging
    )
    {
        service.WithReference(messaging);
        return messaging.Resource is NativeRabbitMqResource ? service.WithEnvironment("Messaging__DeliveryLimitPolicy", "true") : service;
    }
}
