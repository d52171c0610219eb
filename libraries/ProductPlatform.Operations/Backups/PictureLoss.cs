namespace ProductPlatform.Operations.Backups;

/// <summary>Reports that pictures are gone or damaged, for example with a volume that isn't mounted.</summary>
public static class PictureLoss
{
    /// <param name="inventory">The comparison at the time of the backup; null if there was none.</param>
    /// <exception cref="OperationException">Pictures are missing or damaged. The earlier backups must not expire.</exception>
    public static void Check(IPlatform platform, Inventory? inventory)
    {
        if (Describe(platform, inventory) is { } problem)
            throw new OperationException(problem);
    }

    /// <summary>Returns the message of <see cref="Check"/>; null if all pictures are intact.</summary>
    public static string? Describe(IPlatform platform, Inventory? inventory)
    {
        if (inventory is null || platform.PictureFolder is null)
            return null;

        var lost = inventory.ListLost();
        var names = lost.Select(picture => picture.Name).Concat(inventory.DamagedFiles.Select(Backup.GetPictureName)).ToHashSet();
        if (names.Count == 0)
            return null;

        var advice = $"To bring them back, run: {platform.RepairCommand}";
        // All users of a server can read the first line, so the titles of products follow it.
        var uses = lost is [] ? "" : $"\n{inventory.DescribeUses()}";
        return $"The databases are saved, but photos are missing or damaged in {platform.PictureFolder}: {names.Count}. {advice}{uses}";
    }

    /// <summary>Returns the warning after a search of the backups; null if no picture is lost anymore.</summary>
    internal static string? DescribeRemaining(IPlatform platform, Inventory inventory) =>
        inventory.ListLost() is [_, ..] lost
            ? $"Warning: photos that are still missing: {lost.Count}. {inventory.DescribeUses()} "
                + "Bring the files back, upload them again, or remove them where they are used. "
                + $"For the whole list, run: {platform.AdminCommand} inventory"
            : null;
}
