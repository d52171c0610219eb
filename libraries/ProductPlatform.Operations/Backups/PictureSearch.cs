namespace ProductPlatform.Operations.Backups;

/// <summary>Takes the pictures that a shop lacks from backups. A name is a hash, so it means the same picture in each.</summary>
/// <param name="addAsync">Adds a file to the pictures of the platform.</param>
public sealed class PictureSearch(IEnumerable<string> names, Func<FileInfo, CancellationToken, Task> addAsync, TextWriter output)
{
    private readonly HashSet<string> _missing = [.. names];

    /// <summary>The names of the pictures that weren't found yet.</summary>
    public IReadOnlySet<string> Missing => _missing;

    /// <summary>Searches the backups in a folder, the latest first.</summary>
    public async Task TakeFromFolderAsync(string folder, CancellationToken cancellationToken)
    {
        foreach (var backup in Enumerable.Reverse(Backup.List(folder)).TakeWhile(_ => _missing.Count > 0))
            await TakeFromAsync(backup, backup.Folder, cancellationToken);
    }

    /// <summary>Takes each missing picture whose files are all intact.</summary>
    /// <param name="source">A backup, or only its checksums and some of its pictures.</param>
    /// <param name="description">What the operator knows it as.</param>
    public async Task TakeFromAsync(Backup source, string description, CancellationToken cancellationToken)
    {
        if (!File.Exists(source.GetPath(Backup.ChecksumFile)))
            return;

        var checksums = source.ReadChecksums();
        var wanted = source.ListPictureNames().Intersect(_missing).ToHashSet();
        var taken = 0;
        foreach (
            var files in source.ListPictures().GroupBy(file => Backup.GetPictureName(file.Name)).Where(files => wanted.Contains(files.Key))
        )
        {
            if (!await files.ToAsyncEnumerable().AllAsync(IsIntactAsync, cancellationToken))
                continue;

            foreach (var file in files)
                await addAsync(file, cancellationToken);
            _missing.Remove(files.Key);
            taken++;
        }

        if (taken > 0)
            await output.WriteLineAsync($"Missing photos taken from {description}: {taken}", CancellationToken.None);

        // Backups of early versions have no checksums of pictures.
        async ValueTask<bool> IsIntactAsync(FileInfo file, CancellationToken token) =>
            !checksums.TryGetValue($"{Backup.Pictures}/{file.Name}", out var checksum)
            || checksum == await Backup.HashAsync(file.FullName, token);
    }
}
