namespace ProductPlatform.AppHost.Servers;

/// <summary>The database server. Aspire's container and the native program have different types.</summary>
internal sealed class DatabaseServer(Func<string, IResourceBuilder<IResourceWithConnectionString>> addDatabase)
{
    /// <summary>Whether each database needs its own connection string in the settings.</summary>
    public bool IsExternal { get; init; }

    /// <summary>Returns the databases apart from those of Admin and Main.</summary>
    public static List<IResourceWithConnectionString> FindFurther(IDistributedApplicationBuilder builder) =>
        [
            .. builder
                .Resources.OfType<IResourceWithConnectionString>()
                .Where(resource => resource.HasAnnotationOfType<DatabaseAnnotation>())
                .Where(database => database.Name is not (PlatformServers.MainDbName or PlatformServers.AdminDbName)),
        ];

    /// <summary>Adds a database, which each backup then has.</summary>
    public IResourceBuilder<IResourceWithConnectionString> AddDatabase(string name) =>
        addDatabase(name).WithAnnotation(new DatabaseAnnotation());

    private sealed class DatabaseAnnotation : IResourceAnnotation;
}
