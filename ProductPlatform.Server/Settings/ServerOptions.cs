using System.ComponentModel.DataAnnotations;

namespace ProductPlatform.Server.Settings;

/// <summary>The settings of backups and alerts.</summary>
internal sealed class ServerOptions
{
    internal const string SectionName = "Server";

    /// <summary>The services don't get these variables, because their values can contain credentials.</summary>
    internal static readonly IReadOnlyList<string> PrivateVariables =
    [
        $"{SectionName}__{nameof(CopyCommand)}",
        $"{SectionName}__{nameof(HeartbeatUrl)}",
    ];

    [Required]
    [RegularExpression("/.+", ErrorMessage = "BackupFolder must be an absolute path.")]
    public string BackupFolder { get; set; } = Paths.Backups;

    [Range(1, 36500)]
    public int KeepDays { get; set; } = 14;

    /// <summary>A shell command that copies a new backup to another place. <c>$1</c> is the folder of the backup.</summary>
    public string? CopyCommand { get; set; }

    /// <summary>The server requests this address after each check that finds no problem.</summary>
    [RegularExpression(@"https?://[^\s/]+(/\S*)?", ErrorMessage = "HeartbeatUrl must be an address that begins with https:// or http://.")]
    public string? HeartbeatUrl { get; set; }

    /// <summary>How long health must be bad before a mail is sent.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan AlertAfter { get; set; } = TimeSpan.FromMinutes(5);
}
