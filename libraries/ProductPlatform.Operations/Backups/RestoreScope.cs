namespace ProductPlatform.Operations.Backups;

/// <summary>Decides which databases a restore replaces, and tells the operator what it leaves out.</summary>
/// <param name="only">The single database that the operator has chosen; null for all.</param>
internal sealed class RestoreScope(IPlatform platform, Backup backup, SavedDatabase? only)
{
    private readonly List<SavedDatabase> _installed = SavedDatabase.List(platform);
    private readonly List<SavedDatabase> _saved = backup.ListDatabases();

    /// <exception cref="OperationException">The backup lacks the chosen database.</exception>
    public List<SavedDatabase> Databases =>
        only is null ? [.. _installed.Intersect(_saved)]
        : _saved.Contains(only) ? [only]
        : throw new OperationException($"The backup {backup.Folder} doesn't have {only.Name}. Nothing was restored.");

    /// <summary>Returns what the operator must know after the restore.</summary>
    public IEnumerable<string> ListNotes()
    {
        if (Databases.Contains(SavedDatabase.Admin))
        {
            yield return "Accounts, passwords and API tokens are those of the backup. Revoke again what was revoked after it.";
            yield return "If the shop has webhooks or weekly mails, they are off. If this is the real shop, turn them on in the dashboard's overview.";
            if (platform.PictureFolder is null && backup.ListPictures() is [_, ..])
                yield return $"Warning: the pictures are not restored. Copy the files in {backup.GetPath(Backup.Pictures)} to their bucket or folder.";
        }

        if (only is not null)
            yield break;

        foreach (var database in _saved.Except(_installed))
            yield return $"Warning: {database.Name} is not restored, because this installation has no such connection string.";
        foreach (var database in _installed.Except(_saved))
            yield return $"Warning: {database.Name} is unchanged, because the backup doesn't have it.";
    }
}
