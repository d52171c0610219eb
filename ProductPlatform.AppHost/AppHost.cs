using ProductPlatform.AppHost;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Workers;
using ProductPlatform.Messaging.Contracts;

return await CommandLine.RunAsync(args, AddResourcesAsync);

static async Task AddResourcesAsync(IDistributedApplicationBuilder builder)
{
    var ports = await Ports.ChooseAsync(builder);

    // The setting Servers chooses containers, native programs or external servers.
    var (mysql, messaging) = await PlatformServers.AddMySqlAndRabbitMqAsync(builder, ports);
    var mainDb = mysql.AddDatabase(PlatformServers.MainDbName);
    var adminDb = mysql.AddDatabase(PlatformServers.AdminDbName);
    builder.RequireCompleteData();

    var adminPassword = builder.AddSecret("admin-password");
    var internalSecret = builder.AddSecret("internal-secret");

    // Apply the migrations. The services that use a database wait for its migration.
    var adminMigrate = builder
        .AddService<Projects.Admin_Worker>("admin-migrate")
        .WithArgs("migrate")
        .WithEnvironment("Admin__Password", adminPassword)
        .WithSignInLink()
        .WithReference(adminDb)
        .WithSecretName("admin-secret-name")
        .WaitFor(adminDb);

    var mainMigrate = builder
        .AddService<Projects.Main_Worker>("main-migrate")
        .WithArgs("migrate")
        .WithReference(mainDb)
        .WithSecretName("main-secret-name")
        .WaitFor(mainDb);

    var adminApi = builder
        .AddService<Projects.Admin_Api>("admin-api")
        .WithHttpEndpoint(ports.AdminApi)
        .WithExternalHttpEndpoints()
        .WithHttpHealthCheck("/health")
        .WithLinks(("/admin", "Dashboard"), ("/api/v2/products", "Products"), ("/health", "Health"))
        .WithReference(adminDb)
        .WithSecretName("admin-secret-name")
        .WithBroker(messaging)
        .WithEnvironment("Internal__Secret", internalSecret)
        .WithPictureStorage()
        .WithDemoDataCommands(adminDb)
        .WaitForCompletion(adminMigrate);

    var mainWorker = builder
        .AddService<Projects.Main_Worker>("main-worker")
        .WithWorkerEndpoint()
        .WithHttpHealthCheck("/health")
        .WithoutLinks()
        .WithReference(mainDb)
        .WithSecretName("main-secret-name")
        .WithBroker(messaging)
        .WaitFor(messaging)
        .WithEnvironment("Internal__Secret", internalSecret)
        .WithDeadLetterCommands(Topology.MainQueue, messaging)
        .WithWorkerCommands()
        .WaitForCompletion(mainMigrate);

    var adminWorker = builder
        .AddService<Projects.Admin_Worker>("admin-worker")
        .WithWorkerEndpoint()
        .WithHttpHealthCheck("/health")
        .WithoutLinks()
        .WithReference(adminDb)
        .WithSecretName("admin-secret-name")
        .WithBroker(messaging)
        .WaitFor(messaging)
        .WithEnvironment("Internal__Secret", internalSecret)
        .WithReference(mainWorker)
        .WithPictureStorage()
        .WithDeadLetterCommands(Topology.AdminQueue, messaging)
        .WithWorkerCommands()
        .WaitForCompletion(adminMigrate);

    var mainApi = builder
        .AddService<Projects.Main_Api>("main-api")
        .WithHttpEndpoint(ports.MainApi)
        .WithExternalHttpEndpoints()
        .WithHttpHealthCheck("/health")
        .WithLinks(("/", "Shop"), ("/storefront/v1/products", "Products"), ("/health", "Health"))
        .WithReference(mainDb)
        .WithSecretName("main-secret-name")
        .WithBroker(messaging)
        .WithEnvironment("Internal__Secret", internalSecret)
        .WithReference(adminApi)
        .WithPictureStorage()
        .WaitForCompletion(mainMigrate);

    // A service of your own, as in docs/contribute/services.md. Build the sample first, and start with --Samples=true.
    if (builder.Configuration.GetValue<bool>("Samples"))
        builder.AddWorker("ranking", "../samples/Ranking/Ranking.csproj", mysql, messaging).WithReference(adminApi).WaitFor(adminApi);

    adminApi.WithReference(mainWorker).WithAccessRules();
    mainApi.PassAddressTo(adminApi, adminWorker);
    builder.AddFastReadiness();
    builder.AddStartupReport(shop: mainApi, dashboard: adminApi);
    builder.AddOrderedStop();
}
