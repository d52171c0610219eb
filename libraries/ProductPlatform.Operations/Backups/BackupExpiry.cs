namespace ProductPlatform.Operations.Backups;

/// <summary>Deletes old backups.</summary>
public static class BackupExpiry
{
    /// <summary>
    /// Keeps the last intact copy of each missing picture. If nothing shows the picture now, Undo can still need it.
    /// </summary>
    /// <param name="latest">The new backup. The days count back from its time.</param>
    /// <param name="inventory">The comparison at the time of that backup.</param>
    public static async Task DeleteAsync(Backup latest, Inventory inventory, int keptDays, CancellationToken cancellationToken)
    {
        var oldest = latest.Time!.Value.AddDays(-keptDays);
        var search = new PictureSearch(inventory.Missing.Select(picture => picture.Name), (_, _) => Task.CompletedTask, TextWriter.Null);
        foreach (var backup in Enumerable.Reverse(Backup.List(Path.GetDirectoryName(latest.Folder)!)))
        {
            var missing = search.Missing.Count;
            if (missing > 0)
                await search.TakeFromAsync(backup, backup.Folder, cancellationToken);

            var hasLastCopy = search.Missing.Count < missing;
            if (backup.Time < oldest && !hasLastCopy)
                Disk.DeleteFolder(backup.Folder);
        }
    }
}
