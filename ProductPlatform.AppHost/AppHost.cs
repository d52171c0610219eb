using ProductPlatform.AppHost.Backups;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.ServiceDefaults;

if (args is [PlatformVersion.Argument])
    return PlatformVersion.Print();

IDistributedApplicationBuilder builder;
Ports ports;
PlatformServers servers;
try
{
    if (WorkerCommand.Parse(args) is { } command)
        return await command.RunAsync();
    if (BackupCommand.Parse(args) is { } backup)
        return await backup.RunAsync();

    builder = HostSettings.CreateBuilder(args);
    ports = await Ports.ChooseAsync(builder);
    // Adds MySQL with maindb and admindb, and RabbitMQ, as containers, native programs or external servers (setting Servers).
    servers = await PlatformServers.AddAsync(builder, ports);
    builder.RequireCompleteData();
}
catch (DistributedApplicationException exception)
{
    await Console.Error.WriteLineAsync(exception.Message);
    return 1;
}

var adminPassword = builder.AddSecret("admin-password");
var internalSecret = builder.AddSecret("internal-secret");

// Apply the migrations. The services that use a database wait for its migration.
var adminMigrate = builder
    .AddService<Projects.Admin_Worker>("admin-migrate")
    .WithArgs("migrate")
    .WithEnvironment("Admin__Password", adminPassword)
    .WithSignInLink()
    .WithNewInstallationCheck(servers.AdminDb.Resource)
    .WithReference(servers.AdminDb)
    .WithSecretName("admin-secret-name")
    .WaitFor(servers.AdminDb);

var mainMigrate = builder
    .AddService<Projects.Main_Worker>("main-migrate")
    .WithArgs("migrate")
    .WithReference(servers.MainDb)
    .WithSecretName("main-secret-name")
    .WaitFor(servers.MainDb);

var adminApi = builder
    .AddService<Projects.Admin_Api>("admin-api")
    .WithHttpEndpoint(ports.AdminApi)
    .WithExternalHttpEndpoints()
    .WithHttpHealthCheck("/health")
    .WithLinks(("/admin", "Dashboard"), ("/api/products", "Products"), ("/api/health", "Health"))
    .WithReference(servers.AdminDb)
    .WithSecretName("admin-secret-name")
    .WithBroker(servers)
    .WithEnvironment("Internal__Secret", internalSecret)
    .WithPictureStorage()
    .WithDemoDataCommands(servers.AdminDb)
    .WaitForCompletion(adminMigrate);

var mainWorker = builder
    .AddService<Projects.Main_Worker>("main-worker")
    .WithHttpEndpoint()
    .WithHttpHealthCheck("/health")
    .WithoutLinks()
    .WithReference(servers.MainDb)
    .WithSecretName("main-secret-name")
    .WithBroker(servers)
    .WaitFor(servers.Messaging)
    .WithEnvironment("Internal__Secret", internalSecret)
    .WithDeadLetterCommands(Topology.MainQueue, servers.Messaging)
    .WaitForCompletion(mainMigrate);

builder
    .AddService<Projects.Admin_Worker>("admin-worker")
    .WithHttpEndpoint()
    .WithHttpHealthCheck("/health")
    .WithoutLinks()
    .WithReference(servers.AdminDb)
    .WithSecretName("admin-secret-name")
    .WithBroker(servers)
    .WaitFor(servers.Messaging)
    .WithEnvironment("Internal__Secret", internalSecret)
    .WithReference(mainWorker)
    .WithPictureStorage()
    .WithDeadLetterCommands(Topology.AdminQueue, servers.Messaging)
    .WaitForCompletion(adminMigrate);

var mainApi = builder
    .AddService<Projects.Main_Api>("main-api")
    .WithHttpEndpoint(ports.MainApi)
    .WithExternalHttpEndpoints()
    .WithHttpHealthCheck("/health")
    .WithLinks(("/", "Shop"), ("/flask/api/products", "Products"), ("/flask/api/health", "Health"))
    .WithReference(servers.MainDb)
    .WithSecretName("main-secret-name")
    .WithBroker(servers)
    .WithEnvironment("Internal__Secret", internalSecret)
    .WithReference(adminApi)
    .WithPictureStorage()
    .WaitForCompletion(mainMigrate);

adminApi.WithReference(mainWorker).WithAccessRules().WithStorefront(mainApi);
builder.AddWorkerCommands();
builder.AddFastReadiness();
builder.AddStartupReport(shop: mainApi, dashboard: adminApi);
builder.AddOrderedStop();

await builder.Build().RunAsync();
return 0;
