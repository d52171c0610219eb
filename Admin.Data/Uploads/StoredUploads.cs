namespace Admin.Data.Uploads;

/// <summary>Keeps files between the preview and the import. They are in the database, because any replica can get the next request.</summary>
public sealed class StoredUploads(AdminDbContext db, TimeProvider time)
{
    public const int MaxPerUser = 10;

    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>Reading all parts at once would keep the file in memory twice.</summary>
    private const int BytesPerQuery = 16 * UploadPart.MaxBytes;

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Stores a file and returns its ID. Only the user's newest files are kept.</summary>
    public async Task<Guid> AddAsync(byte[] file, string actor, CancellationToken cancellationToken)
    {
        await DeleteOldestAsync(actor, cancellationToken);
        var id = Guid.CreateVersion7();
        var expiresAt = Now + Lifetime;
        return await db.InTransactionAsync(
            async token =>
            {
                for (var start = 0; start < file.Length; start += UploadPart.MaxBytes)
                {
                    db.Add(
                        new UploadPart
                        {
                            UploadId = id,
                            Start = start,
                            FileSize = file.Length,
                            Content = file[start..Math.Min(file.Length, start + UploadPart.MaxBytes)],
                            Actor = actor,
                            ExpiresAt = expiresAt,
                        }
                    );
                    await db.SaveChangesAsync(token);
                    db.ChangeTracker.Clear();
                }

                return id;
            },
            cancellationToken
        );
    }

    /// <summary>Returns the number of bytes; null if the file has expired or belongs to another user.</summary>
    public Task<int?> FindSizeAsync(Guid id, string actor, CancellationToken cancellationToken) =>
        GetParts(id, actor).Where(part => part.Start == 0).Select(part => (int?)part.FileSize).SingleOrDefaultAsync(cancellationToken);

    /// <summary>Returns a file; null if it has expired or belongs to another user.</summary>
    public async Task<byte[]?> FindAsync(Guid id, string actor, CancellationToken cancellationToken)
    {
        if (await FindSizeAsync(id, actor, cancellationToken) is not { } size)
            return null;

        var parts = GetParts(id, actor);
        var file = new byte[size];
        var length = 0;
        for (var start = 0; start < size; start += BytesPerQuery)
        {
            var end = start + BytesPerQuery;
            foreach (var part in await parts.Where(part => part.Start >= start && part.Start < end).ToListAsync(cancellationToken))
            {
                part.Content.CopyTo(file, part.Start);
                length += part.Content.Length;
            }
        }

        // A worker whose clock is ahead can have deleted some of the parts.
        return length == size ? file : null;
    }

    private IQueryable<UploadPart> GetParts(Guid id, string actor)
    {
        var now = Now;
        return db.Set<UploadPart>().AsNoTracking().Where(part => part.UploadId == id && part.Actor == actor && part.ExpiresAt > now);
    }

    private async Task DeleteOldestAsync(string actor, CancellationToken cancellationToken)
    {
        var newestFirst = await db.Set<UploadPart>()
            .Where(part => part.Actor == actor && part.Start == 0)
            .OrderByDescending(part => part.ExpiresAt)
            .Select(part => part.UploadId)
            .ToListAsync(cancellationToken);
        foreach (var id in newestFirst.Skip(MaxPerUser - 1))
        {
            await db.Set<UploadPart>().Where(part => part.UploadId == id).ExecuteDeleteAsync(cancellationToken);
        }
    }
}
