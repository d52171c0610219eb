using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace ProductPlatform.AppHost.Storage;

/// <summary>Decides which volumes of the container engine belong to a data directory.</summary>
/// <param name="existing">The names of all volumes of the engine.</param>
/// <param name="checkoutVolume">
/// The name that Aspire derives from the path of this checkout for the volume of MySQL. Folders without a record use such names.
/// </param>
/// <param name="engine">The program of the engine, for messages.</param>
internal sealed partial class VolumeChoice(IReadOnlyCollection<string> existing, string checkoutVolume, string engine)
{
    public const string SettingName = "Volumes";

    private const string New = "new";
    private const string DatabasePart = "-mysql-data";
    private const string BrokerPart = "-messaging-data";
    private const string ProductionSuffix = "-production";

    /// <summary>Returns names that no other data directory has.</summary>
    public static VolumeNames CreateNames() =>
        ToPair($"productplatform-{RandomNumberGenerator.GetHexString(12, lowercase: true)}{DatabasePart}");

    /// <summary>Returns the volumes that hold the data of the folder; null if it has none yet.</summary>
    /// <param name="configured">The value of the setting <c>Volumes</c>.</param>
    /// <exception cref="DistributedApplicationException">The volumes are missing or can't be determined.</exception>
    public VolumeNames? Find(DataSet dataSet, Installation installation, string? configured)
    {
        var volumes = configured switch
        {
            null or "" => installation.Volumes ?? FindUnrecorded(dataSet, installation),
            // This value never replaces recorded volumes, because it can stay in a script.
            New => installation.Volumes,
            _ => Parse(configured),
        };
        if (volumes is null)
            return null;

        var missing = new[] { volumes.Database, volumes.Broker }.Except(existing).ToList();
        return missing.Count == 0
            ? volumes
            : throw new DistributedApplicationException(
                $"The data of {installation.Folder} is in volumes that {engine} doesn't have: {string.Join(", ", missing)}. "
                    + "Start the container engine or select the context that has them. "
                    + $"If a volume is lost, continue with an empty one: {engine} volume create {missing[0]}"
            );
    }

    private VolumeNames? FindUnrecorded(DataSet dataSet, Installation installation)
    {
        // Production has volumes with a suffix, or shares those of Development if its data directory is set.
        string[] suffixes =
            !dataSet.IsProduction ? [""]
            : dataSet.IsDefault ? [ProductionSuffix]
            : [ProductionSuffix, ""];
        var usesCheckoutNames = !installation.IsNew || (dataSet.IsDefault && installation.Folder == dataSet.Folder);
        if (usesCheckoutNames && suffixes.Select(suffix => checkoutVolume + suffix).FirstOrDefault(existing.Contains) is { } own)
            return ToPair(own);

        if (dataSet.MayMissVolumes && existing.Contains(checkoutVolume))
            throw DataSet.CreateUnknownEnvironmentError($"the volumes {ToPair(checkoutVolume)}");

        return installation.MayHaveVolumes ? FindOfMovedCheckout(installation, suffixes) : null;
    }

    /// <summary>The folder has volumes or may have some, but their names come from a path that is unknown now.</summary>
    private VolumeNames? FindOfMovedCheckout(Installation installation, string[] suffixes)
    {
        var candidates = existing
            .Where(name => DerivedName().Match(name) is { Success: true } match && suffixes.Contains(match.Groups["suffix"].Value))
            .Order(StringComparer.Ordinal)
            .ToList();
        var hasVolumes = installation.Servers == ServerKind.Containers;
        return candidates switch
        {
            [] when !hasVolumes => null,
            [var only] when hasVolumes => ToPair(only),
            [] => throw new DistributedApplicationException(
                $"The data of {installation.Folder} is in volumes that {engine} doesn't have. Start the container engine or select the "
                    + $"context that has them. To start without this data, add --{SettingName}={New}."
            ),
            _ => throw new DistributedApplicationException(
                $"The data of {installation.Folder} may be in one of these volumes: {string.Join(", ", candidates)}. "
                    + $"'{engine} volume inspect <name>' shows when a volume was created. "
                    + $"Start once with --{SettingName}=<name>, or with --{SettingName}={New} for empty data."
            ),
        };
    }

    private VolumeNames Parse(string configured) =>
        configured.Contains(DatabasePart, StringComparison.Ordinal) && existing.Contains(configured)
            ? ToPair(configured)
            : throw new DistributedApplicationException(
                $"{SettingName} = '{configured}' is not a volume of MySQL. Set it to a name with '{DatabasePart}' that '{engine} volume ls' shows."
            );

    private static VolumeNames ToPair(string database) =>
        new(database, database.Replace(DatabasePart, BrokerPart, StringComparison.Ordinal));

    [GeneratedRegex(
        $@"^productplatform\.apphost-[0-9a-f]{{10}}{DatabasePart}(?<suffix>{ProductionSuffix})?$",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex DerivedName();
}
