namespace ProductPlatform.Server.Machine;

/// <summary>The places of an installation. Later versions must find their data there.</summary>
internal static class Paths
{
    /// <summary>The variables of the services.</summary>
    public const string Settings = "/etc/productplatform.env";

    public const string Configuration = "/etc/productplatform";
    public const string Site = $"{Configuration}/server.json";

    public const string Programs = "/usr/local/lib/productplatform";
    public const string Versions = $"{Programs}/versions";

    /// <summary>A link to the version that has last passed its check. The platform is installed if it exists.</summary>
    public const string Current = $"{Programs}/current";

    /// <summary>The folder of the manual, relative to a release. Earlier versions copy only the folders of the programs.</summary>
    public const string Manual = "programs/ProductPlatform.Server/manual";

    public const string Command = "/usr/local/bin/productplatform";

    /// <summary>The only folder to which the services can write.</summary>
    public const string Home = "/var/lib/productplatform";

    /// <summary>Root doesn't write to <see cref="Home"/>, where a service could have replaced a file with a link.</summary>
    public const string State = "/var/lib/productplatform-server";
    public const string BackupStatus = $"{State}/backup.json";

    /// <summary>The checked copy of <see cref="Settings"/> that the units read.</summary>
    public const string AppliedSettings = $"{State}/applied.env";

    public const string RestoreMarker = $"{State}/restore-unfinished";

    /// <summary>Exists while the units may run another version than <see cref="Current"/>. It can have the name of the command.</summary>
    public const string UpgradeMarker = $"{State}/upgrade-unfinished";

    /// <summary>Exists until a repair has brought both services into agreement. It has the notes on what was lost.</summary>
    public const string RepairMarker = $"{State}/repair-unfinished";

    /// <summary>Exists while another server has replaced this one. The services read it too (<c>Sending:HoldFile</c>).</summary>
    public const string Replaced = $"{State}/replaced.json";

    /// <summary>Where the copies go, with the keys.</summary>
    public const string OffSiteSettings = $"{Configuration}/copies.json";

    /// <summary>Has the time of the next search for a successor. It is missing after a boot.</summary>
    public const string SuccessorCheck = $"{Runtime}/successor-check";

    public const string Backups = "/var/backups/productplatform";

    /// <summary>This folder is in memory, so it is writable while the disk is full.</summary>
    public const string Runtime = "/run/productplatform";

    /// <summary>The findings of the last check. This folder is in memory too, and the dashboard can read it.</summary>
    public const string Report = "/run/productplatform-report/report.json";

    public const string Units = "/etc/systemd/system";
}
