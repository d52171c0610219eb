using System.CommandLine;

namespace ProductPlatform.Operations.Backups;

/// <summary>The arguments of <c>restore</c>, which are the same for every way to run.</summary>
/// <param name="MayReplace">Whether the operator allows to replace data.</param>
/// <param name="SkipsBackup">Whether that data isn't saved first.</param>
public sealed record RestoreOptions(string Folder, bool MayReplace, bool SkipsBackup)
{
    private static readonly Argument<string> Source = new("backup") { Description = "The folder of one backup." };
    private static readonly Option<bool> Replace = new("--replace")
    {
        Description = "Replaces existing data, after saving it as another backup.",
    };
    private static readonly Option<bool> NoBackup = new("--no-backup")
    {
        Description = "With --replace, doesn't save the existing data, for example because it is damaged.",
    };

    /// <param name="source">Replaces the argument for the folder.</param>
    public static System.CommandLine.Command CreateCommand(string description, Argument? source = null) =>
        new("restore", description) { source ?? Source, Replace, NoBackup };

    /// <param name="folder">The folder of the backup, if the command has another argument for it.</param>
    public static RestoreOptions From(ParseResult parse, string? folder = null) =>
        new(folder ?? parse.GetRequiredValue(Source), parse.GetValue(Replace), parse.GetValue(NoBackup));
}
