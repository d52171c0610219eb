namespace Admin.Data.Uploads;

/// <summary>Keeps files between the preview and the import. They are in the database, because any replica can get the next request.</summary>
public sealed class StoredUploads(AdminDbContext db, TimeProvider time)
{
    public const int MaxPerUser = 10;

    /// <summary>For one file, and for all files of a user together. The positions of the parts have 32 bits.</summary>
    public const int MaxBytes = 2000 * 1024 * 1024;

    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    private const int BytesPerDeletion = 256 * UploadPart.MaxBytes;

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Stores a file and returns its ID. Only the user's newest files are kept.</summary>
    public async Task<Guid> AddAsync(byte[] file, string actor, CancellationToken cancellationToken)
    {
        using var content = new MemoryStream(file, writable: false);
        return (await BeginAsync(file.Length, content, actor, cancellationToken))!.Value;
    }

    /// <summary>Stores the start of a file, or all of it, and returns its ID. Only the user's newest files are kept.</summary>
    /// <param name="size">The bytes of the whole file.</param>
    /// <param name="piece">A stream that supports seeking. It ends with the file, or after a multiple of 64 KiB.</param>
    /// <returns>Null if the piece doesn't fit the file.</returns>
    public async Task<Guid?> BeginAsync(int size, Stream piece, string actor, CancellationToken cancellationToken)
    {
        if (!Fits(start: 0, piece.Length, size))
            return null;

        await MakeRoomAsync(size, actor, cancellationToken);
        var file = new Upload(Guid.CreateVersion7(), size, actor, Now + Lifetime);
        await SaveAsync(file, start: 0, piece, cancellationToken);
        return file.Id;
    }

    /// <summary>Stores a further piece of a file. A piece that is sent again replaces itself.</summary>
    /// <returns>False if the piece doesn't fit, or the file has expired or belongs to another user.</returns>
    public async Task<bool> AppendAsync(Guid id, int start, Stream piece, string actor, CancellationToken cancellationToken)
    {
        var file = await GetParts(id, actor)
            .Where(part => part.Start == 0)
            .Select(part => new Upload(part.UploadId, part.FileSize, part.Actor, part.ExpiresAt))
            .SingleOrDefaultAsync(cancellationToken);
        if (file is null || !Fits(start, piece.Length, file.Size))
            return false;

        await SaveAsync(file, start, piece, cancellationToken);
        return true;
    }

    /// <summary>Returns the number of bytes; null if the file has expired or belongs to another user.</summary>
    public Task<int?> FindSizeAsync(Guid id, string actor, CancellationToken cancellationToken) =>
        GetParts(id, actor).Where(part => part.Start == 0).Select(part => (int?)part.FileSize).SingleOrDefaultAsync(cancellationToken);

    /// <summary>Opens a file without loading it; null if it has expired or belongs to another user.</summary>
    public async Task<UploadStream?> OpenAsync(Guid id, string actor, CancellationToken cancellationToken) =>
        await FindSizeAsync(id, actor, cancellationToken) is { } size ? new UploadStream(GetParts(id, actor), size) : null;

    /// <summary>Returns a file; null if it has expired or belongs to another user.</summary>
    public async Task<byte[]?> FindAsync(Guid id, string actor, CancellationToken cancellationToken)
    {
        await using var stream = await OpenAsync(id, actor, cancellationToken);
        if (stream is null)
            return null;

        // A worker whose clock is ahead can have deleted some of the parts.
        var file = new byte[stream.Length];
        return await stream.ReadAtLeastAsync(file, file.Length, throwOnEndOfStream: false, cancellationToken) == file.Length ? file : null;
    }

    private static bool Fits(int start, long length, int size) =>
        start >= 0
        && start % UploadPart.MaxBytes == 0
        && (start + length == size || (start + length < size && length > 0 && length % UploadPart.MaxBytes == 0));

    private IQueryable<UploadPart> GetParts(Guid id, string actor)
    {
        var now = Now;
        return db.Set<UploadPart>().AsNoTracking().Where(part => part.UploadId == id && part.Actor == actor && part.ExpiresAt > now);
    }

    private Task<bool> SaveAsync(Upload file, int start, Stream piece, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                piece.Position = 0;
                while (piece.Position < piece.Length)
                {
                    var position = start + piece.Position;
                    var content = new byte[Math.Min(UploadPart.MaxBytes, piece.Length - piece.Position)];
                    await piece.ReadExactlyAsync(content, token);
                    await db.Database.ExecuteSqlAsync(
                        $"""
                        REPLACE INTO upload_parts (upload_id, start, file_size, content, actor, expires_at)
                        VALUES ({file.Id}, {position}, {file.Size}, {content}, {file.Actor}, {file.ExpiresAt})
                        """,
                        token
                    );
                }

                return true;
            },
            cancellationToken
        );

    /// <summary>Deletes the user's oldest files until a new one is within the limits.</summary>
    private async Task MakeRoomAsync(long bytes, string actor, CancellationToken cancellationToken)
    {
        var newestFirst = await db.Set<UploadPart>()
            .Where(part => part.Actor == actor && part.Start == 0)
            .OrderByDescending(part => part.ExpiresAt)
            .Select(part => new { part.UploadId, part.FileSize })
            .ToListAsync(cancellationToken);
        foreach (var (index, file) in newestFirst.Index())
        {
            bytes += file.FileSize;
            if (bytes > MaxBytes || index >= MaxPerUser - 1)
                await DeleteAsync(file.UploadId, file.FileSize, cancellationToken);
        }
    }

    /// <summary>One statement for a large file would take too long. The first part, by which a file is found, is deleted last.</summary>
    private async Task DeleteAsync(Guid id, int size, CancellationToken cancellationToken)
    {
        for (var start = size - size % BytesPerDeletion; start >= 0; start -= BytesPerDeletion)
            await db.Set<UploadPart>().Where(part => part.UploadId == id && part.Start >= start).ExecuteDeleteAsync(cancellationToken);
    }

    private sealed record Upload(Guid Id, int Size, string Actor, DateTime ExpiresAt);
}
