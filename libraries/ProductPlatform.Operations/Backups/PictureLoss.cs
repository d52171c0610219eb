namespace ProductPlatform.Operations.Backups;

/// <summary>Reports that pictures are gone or damaged, for example with a volume that isn't mounted.</summary>
public static class PictureLoss
{
    private const string Remedy = "upload them again, or remove them where they are used";

    /// <param name="backup">The new backup. It stays, because it has the databases.</param>
    /// <param name="inventory">The comparison at the time of the backup; null if there was none.</param>
    /// <exception cref="OperationException">Pictures are missing or damaged. The earlier backups must not expire.</exception>
    public static void Check(IPlatform platform, Backup backup, Inventory? inventory)
    {
        if (Describe(platform, backup, inventory) is { } problem)
            throw new OperationException(problem);
    }

    /// <summary>Returns the message of <see cref="Check"/>; null if all pictures are intact.</summary>
    public static string? Describe(IPlatform platform, Backup backup, Inventory? inventory)
    {
        if (inventory is null)
            return null;

        var lost = inventory.ListLost();
        var names = lost.Select(picture => picture.Name).Concat(inventory.DamagedFiles.Select(Backup.GetPictureName)).ToHashSet();
        if (names.Count == 0)
            return null;

        var advice = platform.RepairCommand is { } command ? $"To bring them back, run: {command}" : AdviseCopying(backup, names);
        // All users of a server can read the first line, so the titles of products follow it.
        var uses = lost is [] ? "" : $"\n{inventory.DescribeUses()}";
        return $"The databases are saved, but photos are missing or damaged in {platform.PictureFolder}: {names.Count}. {advice}{uses}";
    }

    /// <summary>Returns the warning after a search of the backups; null if no picture is lost anymore.</summary>
    internal static string? DescribeRemaining(IPlatform platform, Inventory inventory) =>
        inventory.ListLost() is [_, ..] lost
            ? $"Warning: photos that are still missing: {lost.Count}. {inventory.DescribeUses()} Bring the files back, {Remedy}. "
                + $"For the whole list, run: {platform.CommandPrefix} admin-worker inventory"
            : null;

    private static string AdviseCopying(Backup backup, HashSet<string> names)
    {
        var source = Backup.List(Path.GetDirectoryName(backup.Folder)!).FindLast(earlier => earlier.ListPictureNames().Overlaps(names));
        if (source is null)
            return $"Bring the files back, {Remedy}.";

        var saved = source.ListPictureNames().Count(names.Contains);
        return saved == names.Count
            ? $"Copy them from {source.Folder}."
            : $"Copy {saved} of them from {source.Folder}. Look for the others in earlier backups, {Remedy}.";
    }
}
