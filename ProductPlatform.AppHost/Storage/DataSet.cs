using Microsoft.Extensions.Hosting;

namespace ProductPlatform.AppHost.Storage;

/// <summary>
/// The data that the settings <c>DataDirectory</c> and <c>DataSet</c> select. By default, the data of Production is apart from that of
/// Development, which has samples.
/// </summary>
/// <param name="IsDefault">Whether the folder is a default one, because <c>DataDirectory</c> isn't set.</param>
internal sealed record DataSet(string Folder, bool IsDefault, bool IsProduction)
{
    private const string Development = "development";
    private const string Production = "production";

    /// <summary>Replaces .data in tests, which must not use the data of the developer.</summary>
    private const string RootKey = "AppHost:DefaultDataDirectory";

    /// <summary>
    /// Whether Production starts a new folder beside one without a record. Volumes that belong to no folder can then be those of Production.
    /// </summary>
    public bool MayMissVolumes { get; private init; }

    /// <summary>What the console says about the choice; null if there is no alternative to mention.</summary>
    public string? Notice { get; private init; }

    /// <exception cref="DistributedApplicationException">The settings don't determine the data. The message says what to do.</exception>
    public static DataSet Choose(IDistributedApplicationBuilder builder)
    {
        var name = builder.Configuration["DataSet"]?.ToLowerInvariant();
        if (name is not (null or "" or Development or Production))
            throw new DistributedApplicationException($"DataSet = '{name}' is not valid. Use {Development} or {Production}.");

        var isProduction = string.IsNullOrEmpty(name) ? builder.Environment.IsProduction() : name == Production;
        if (builder.Configuration["DataDirectory"] is { Length: > 0 } configured)
            return new DataSet(Path.GetFullPath(configured), IsDefault: false, isProduction);

        var root = Path.GetFullPath(builder.Configuration[RootKey] ?? Path.Combine(builder.AppHostDirectory, "..", ".data"));
        var shared = new DataSet(root, IsDefault: true, IsProduction: false);
        if (!isProduction)
            return shared;

        var folder = Path.Combine(root, Production);
        var separate = new DataSet(folder, IsDefault: true, IsProduction: true)
        {
            Notice = $"Production keeps its data in {folder}. To use the data in {root}, add --DataSet={Development}.",
        };
        return name == Production || !Installation.Read(folder).IsNew ? separate : ChooseForProduction(shared, separate);
    }

    /// <summary>Creates the error for data of which nothing records the environment.</summary>
    public static DistributedApplicationException CreateUnknownEnvironmentError(string place) =>
        new(
            $"There is data in {place}, and it may be that of Production. To continue with it, add --DataSet={Development}. "
                + $"To start Production with an empty shop, add --DataSet={Production}. Later starts don't need the option."
        );

    /// <summary>Locks the folder. A second run of Development gets a numbered folder.</summary>
    /// <exception cref="DistributedApplicationException">The folder is in use or isn't writable.</exception>
    public DataFolder Acquire(IHostEnvironment environment) =>
        IsDefault && !IsProduction && !environment.IsProduction() ? DataFolder.AcquireFirstFree(Folder) : DataFolder.Acquire(Folder);

    /// <summary>Production has no folder of its own yet. It passes over the other data only if that is known not to be its own.</summary>
    private static DataSet ChooseForProduction(DataSet shared, DataSet separate) =>
        Installation.Read(shared.Folder) switch
        {
            { IsNew: true } => separate with { MayMissVolumes = true },
            { Environment: null } => throw CreateUnknownEnvironmentError(shared.Folder),
            { Environment: var environment } when environment == Environments.Production => shared with
            {
                Notice = $"Production continues with the data in {shared.Folder}. For separate data, add --DataSet={Production}.",
            },
            _ => separate,
        };
}
