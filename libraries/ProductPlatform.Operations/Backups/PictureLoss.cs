namespace ProductPlatform.Operations.Backups;

/// <summary>Reports that pictures are gone, for example with a volume that isn't mounted.</summary>
public static class PictureLoss
{
    public const string Remedy = "upload them again, or remove them where they are used";

    /// <param name="backup">The new backup. It stays, because it has the databases.</param>
    /// <param name="inventory">The comparison at the time of the backup; null if there was none.</param>
    /// <exception cref="OperationException">Pictures are missing. The earlier backups must not expire.</exception>
    public static void Check(IPlatform platform, Backup backup, Inventory? inventory)
    {
        if (inventory?.ListLost() is not [_, ..] lost)
            return;

        var names = lost.Select(picture => picture.Name).ToHashSet();
        var source = Backup.List(Path.GetDirectoryName(backup.Folder)!).FindLast(earlier => earlier.ListPictureNames().Overlaps(names));
        var saved = source?.ListPictureNames().Count(names.Contains);
        var advice = source switch
        {
            _ when source is null || source == backup => $"Bring the files back, {Remedy}.",
            _ when saved == names.Count => $"Copy them from {source.Folder}.",
            _ => $"Copy {saved} of them from {source.Folder}. Look for the others in earlier backups, {Remedy}.",
        };
        // All users of a server can read the first line, so the titles of products follow it.
        throw new OperationException(
            $"The databases are saved, but pictures are missing or empty in {platform.PictureFolder}: {lost.Count}. {advice}\n"
                + inventory.DescribeUses()
        );
    }
}
