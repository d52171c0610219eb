namespace Admin.Data.Pictures;

/// <summary>Reads and changes the table of uploaded pictures.</summary>
public sealed class StoredPictures(AdminDbContext db, TimeProvider time)
{
    internal const int NamesPerQuery = 1000;

    private static readonly TimeSpan NewPictureTime = TimeSpan.FromDays(1);

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Records that a picture was uploaded again, if it exists. Waits if the picture is being deleted.</summary>
    public Task RenewAsync(string name, string actor, CancellationToken cancellationToken) =>
        db
            .Pictures.Where(picture => picture.Name == name)
            .ExecuteUpdateAsync(
                set => set.SetProperty(picture => picture.UploadedAt, Now).SetProperty(picture => picture.Actor, actor.Truncate(150)),
                cancellationToken
            );

    /// <summary>Adds a picture, or records that it was uploaded again.</summary>
    /// <param name="saveFiles">Gets whether the picture is new. It runs while the row is locked, which delays the clean-up and other uploads
    /// of the same picture.</param>
    public async Task<StoredPicture> AddAsync(
        string name,
        int width,
        int height,
        int size,
        string actor,
        Func<bool, Task> saveFiles,
        CancellationToken cancellationToken
    )
    {
        var picture = new StoredPicture
        {
            Name = name,
            Width = width,
            Height = height,
            Size = size,
            Actor = actor.Truncate(150),
            UploadedAt = Now,
            PublicUntil = Now + NewPictureTime,
        };
        return await db.InTransactionAsync(
            async token =>
            {
                // The server counts two rows for an update that changes a value, which the later time ensures.
                var rows = await db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO pictures (name, width, height, size, actor, uploaded_at, public_until)
                    VALUES ({name}, {width}, {height}, {size}, {picture.Actor}, {picture.UploadedAt}, {picture.PublicUntil})
                    ON DUPLICATE KEY UPDATE actor = {picture.Actor},
                        uploaded_at = GREATEST({picture.UploadedAt}, uploaded_at + INTERVAL 1 MICROSECOND),
                        public_until = IF(public_until IS NULL, NULL, {picture.PublicUntil})
                    """,
                    token
                );
                await saveFiles(rows == 1);
                return picture;
            },
            cancellationToken
        );
    }

    /// <summary>Returns the bytes of all files for each of these pictures that exists.</summary>
    public async Task<Dictionary<string, int>> FindSizesAsync(IEnumerable<string> names, CancellationToken cancellationToken)
    {
        Dictionary<string, int> sizes = [];
        foreach (var chunk in names.Distinct().Chunk(NamesPerQuery))
        {
            foreach (var picture in await db.Pictures.AsNoTracking().Where(row => chunk.Contains(row.Name)).ToListAsync(cancellationToken))
                sizes[picture.Name] = picture.Size;
        }

        return sizes;
    }

    /// <summary>Returns the next names of all pictures, in their order.</summary>
    public Task<List<string>> ListNamesAsync(string after, int count, CancellationToken cancellationToken) =>
        db
            .Database.SqlQuery<string>($"SELECT name FROM pictures WHERE name > {after} ORDER BY name LIMIT {count}")
            .ToListAsync(cancellationToken);

    /// <summary>Returns the next names of the pictures with <see cref="StoredPicture.MayLackPreview"/>, in their order.</summary>
    public Task<List<string>> ListUncheckedAsync(string after, int count, CancellationToken cancellationToken) =>
        db
            .Database.SqlQuery<string>($"SELECT name FROM pictures WHERE may_lack_preview AND name > {after} ORDER BY name LIMIT {count}")
            .ToListAsync(cancellationToken);

    public Task RecordPreviewAsync(string name, CancellationToken cancellationToken) =>
        db
            .Pictures.Where(picture => picture.Name == name)
            .ExecuteUpdateAsync(set => set.SetProperty(picture => picture.MayLackPreview, false), cancellationToken);

    /// <summary>Records the file name that a picture was uploaded under, or the address from which it was copied.</summary>
    public Task AddFileNameAsync(string name, string fileName, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO picture_file_names (hash, picture_name) VALUES ({PictureFileName.GetHash(fileName)}, {name})
            ON DUPLICATE KEY UPDATE picture_name = {name}
            """,
            cancellationToken
        );

    /// <summary>Finds the picture that was last uploaded under each file name. Folders and case are ignored.</summary>
    /// <returns>The <see cref="StoredPicture.Name"/> for each known file name. The keys are spelled as the caller spelled them.</returns>
    public async Task<Dictionary<string, string>> FindByFileNamesAsync(IEnumerable<string> fileNames, CancellationToken cancellationToken)
    {
        var spellings = fileNames.ToLookup(PictureFileName.GetHash);
        Dictionary<string, string> found = [];
        foreach (var chunk in spellings.Chunk(NamesPerQuery))
        {
            var hashes = chunk.Select(same => same.Key).ToList();
            var files = await db.Set<PictureFileName>()
                .AsNoTracking()
                .Where(file => hashes.Contains(file.Hash) && db.Pictures.Any(picture => picture.Name == file.PictureName))
                .ToListAsync(cancellationToken);
            foreach (var file in files)
            {
                foreach (var spelling in spellings[file.Hash])
                {
                    found[spelling] = file.PictureName;
                }
            }
        }

        return found;
    }

    /// <summary>Returns the picture that was last copied from a web address, or null.</summary>
    public Task<StoredPicture?> FindCopyAsync(string address, CancellationToken cancellationToken)
    {
        var hash = PictureFileName.GetHash(address);
        var names = db.Set<PictureFileName>().Where(file => file.Hash == hash).Select(file => file.PictureName);
        return db.Pictures.AsNoTracking().SingleOrDefaultAsync(picture => names.Contains(picture.Name), cancellationToken);
    }

    /// <summary>Returns the pictures in the order of their uploads, the latest first.</summary>
    public Task<List<StoredPicture>> ListAsync(int skip, int count, CancellationToken cancellationToken) =>
        db
            .Pictures.AsNoTracking()
            .OrderByDescending(picture => picture.UploadedAt)
            .ThenBy(picture => picture.Name)
            .Skip(skip)
            .Take(count)
            .ToListAsync(cancellationToken);

    /// <summary>Forgets the pictures that no gallery and no history entry has any more, and records the missing ones.</summary>
    /// <param name="before">Only pictures that were uploaded before this time are recorded.</param>
    public async Task UpdateGalleriesAsync(DateTime before, CancellationToken cancellationToken)
    {
        var unused = db.Set<GalleryPicture>()
            .Where(used =>
                !db.Products.Any(product => product.Id == used.ProductId && product.GalleryJson!.Contains(used.PictureName))
                && !db.ProductHistory.Any(entry => entry.ProductId == used.ProductId && entry.GalleryJson!.Contains(used.PictureName))
            );
        foreach (var row in await unused.AsNoTracking().ToListAsync(cancellationToken))
        {
            // The statement checks again, because the product can have got the picture back.
            await db.Database.ExecuteSqlAsync(
                $"""
                DELETE FROM gallery_pictures WHERE picture_name = {row.PictureName} AND product_id = {row.ProductId}
                AND NOT EXISTS (SELECT 1 FROM product WHERE id = {row.ProductId} AND LOCATE({row.PictureName}, gallery) > 0)
                """,
                cancellationToken
            );
        }

        await db.CompleteGalleriesAsync(before, cancellationToken);
    }

    /// <summary>Returns pictures from before <paramref name="oldest"/> that no product, history entry, setting or text page uses.</summary>
    public async Task<List<string>> FindUnusedAsync(DateTime oldest, CancellationToken cancellationToken)
    {
        var names = await db
            .Database.SqlQuery<string>(
                $"""
                SELECT name AS Value FROM pictures
                WHERE uploaded_at < {oldest}
                  AND name NOT IN (
                      SELECT SUBSTRING(SUBSTRING_INDEX(image, '/pictures/', -1), 1, 32) FROM product WHERE image LIKE '%/pictures/%')
                  AND name NOT IN (
                      SELECT SUBSTRING(SUBSTRING_INDEX(image, '/pictures/', -1), 1, 32) FROM product_history WHERE image LIKE '%/pictures/%')
                  AND name NOT IN (SELECT picture_name FROM gallery_pictures)
                """
            )
            .ToListAsync(cancellationToken);
        return [.. names.Except(await ShopPictures.FindUsedAsync(db, cancellationToken))];
    }

    /// <summary>Deletes a picture and its files, unless it was uploaded or used since <paramref name="oldest"/>.</summary>
    /// <param name="deleteFiles">Runs while the row is locked, which delays other uploads of the same picture.</param>
    public Task<bool> DeleteUnusedAsync(
        string name,
        DateTime oldest,
        Func<CancellationToken, Task> deleteFiles,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                var locked = await db
                    .Pictures.FromSql($"SELECT * FROM pictures WHERE name = {name} AND uploaded_at < {oldest} FOR UPDATE")
                    .AsNoTracking()
                    .ToListAsync(token);

                // The lock has waited for each PictureLock, so the history has all products that got the picture since it was found.
                var path = PictureLock.PathPrefix + name;
                var recent = db.ProductHistory.Where(entry => entry.ChangedAt >= oldest);
                if (
                    locked.Count == 0
                    || await recent.AnyAsync(entry => entry.Image.Contains(path) || entry.GalleryJson!.Contains(path), token)
                )
                {
                    return false;
                }

                await db.Pictures.Where(picture => picture.Name == name).ExecuteDeleteAsync(token);
                await db.Set<PictureFileName>().Where(file => file.PictureName == name).ExecuteDeleteAsync(token);
                await deleteFiles(token);
                return true;
            },
            cancellationToken
        );
}
