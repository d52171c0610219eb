using System.Buffers.Binary;
using System.Text.Json;
using Admin.Data.Pictures;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace Admin.Worker.Pictures;

/// <param name="Use">What shows the picture; null if nothing does now.</param>
internal sealed record MissingPicture(string Name, string? Use);

/// <param name="Pictures">The number of uploaded pictures that have their files.</param>
internal sealed record Inventory(int Products, int Pictures, IReadOnlyList<MissingPicture> Missing);

/// <summary>Compares the table of pictures with their files, for backups, restores and <c>productplatform status</c>.</summary>
/// <remarks>A bucket isn't compared, because no backup has its pictures, and each request costs money.</remarks>
internal sealed class PictureInventory(
    IServiceScopeFactory scopes,
    IPictureStorage storage,
    IOptions<PictureOptions> options,
    TimeProvider time
)
{
    private const int PageSize = 1000;

    /// <summary>A comparison of a large shop serves this many times as long as it took.</summary>
    private const int PausesPerComparison = 300;

    private static readonly TimeSpan LongComparison = TimeSpan.FromSeconds(2);

    private volatile Kept? _kept;

    internal static void Add(IHostApplicationBuilder builder)
    {
        builder.AddPictureStorage();
        builder.Services.AddScoped<StoredPictures>();
        builder.Services.AddSingleton<PictureInventory>();
    }

    internal static void Map(IEndpointRouteBuilder internals) =>
        internals.MapGet("/inventory", (PictureInventory inventory) => inventory.GetRecentAsync());

    internal static Command CreateCommand() =>
        new Command(
            "inventory",
            "Prints the numbers of products and pictures as JSON, and the pictures whose files are missing or cut off."
        ).WithAction<AdminWorker>(
            (builder, _) => Add(builder),
            async (services, parse, cancellationToken) =>
            {
                var inventory = await services.GetRequiredService<PictureInventory>().CompareAsync(cancellationToken);
                await parse.InvocationConfiguration.Output.WriteLineAsync(
                    JsonSerializer.Serialize(inventory, JsonSerializerOptions.Web),
                    CancellationToken.None
                );
                return 0;
            }
        );

    /// <summary>Continues if the client gives up, so that its next request gets the result.</summary>
    private async Task<Inventory> GetRecentAsync()
    {
        var started = time.GetUtcNow();
        if (_kept is { } kept && started < kept.Until)
            return kept.Inventory;

        var inventory = await CompareAsync(CancellationToken.None);
        var duration = time.GetUtcNow() - started;
        _kept =
            duration > LongComparison && inventory.Pictures + inventory.Missing.Count > PageSize
                ? new(inventory, started + duration * PausesPerComparison)
                : null;
        return inventory;
    }

    private async Task<Inventory> CompareAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var pictures = scope.ServiceProvider.GetRequiredService<StoredPictures>();
        var present = 0;
        SortedSet<string> missing = new(StringComparer.Ordinal);
        // An upload commits its row last, so each row has had its files.
        for (var after = ""; await pictures.ListNamesAsync(after, PageSize, cancellationToken) is [.., var last] names; after = last)
        {
            foreach (var name in names)
            {
                if (options.Value.Bucket is not null || await HasFilesAsync(name, cancellationToken))
                    present++;
                else
                    missing.Add(name);
            }
        }

        var uses = missing.Count == 0 ? [] : await PictureUses.FindAsync(db, missing, cancellationToken);
        return new(
            await db.Products.CountAsync(cancellationToken),
            present,
            [.. missing.Select(name => new MissingPicture(name, uses.GetValueOrDefault(name)))]
        );
    }

    /// <summary>The large file stands in for a missing medium one or preview.</summary>
    private async Task<bool> HasFilesAsync(string name, CancellationToken cancellationToken) =>
        await IsCompleteAsync(PictureName.LargeFile(name), cancellationToken)
        && await IsCompleteAsync(PictureName.SmallFile(name), cancellationToken);

    /// <summary>A WebP file begins with the number of bytes that follow its header.</summary>
    private async Task<bool> IsCompleteAsync(string file, CancellationToken cancellationToken)
    {
        var header = new byte[8];
        await using var stream = await storage.OpenAsync(file, cancellationToken);
        if (stream is null || stream.Length <= header.Length)
            return false;

        await stream.ReadExactlyAsync(header, cancellationToken);
        return header.AsSpan().StartsWith("RIFF"u8)
            && BinaryPrimitives.ReadUInt32LittleEndian(header.AsSpan(4)) <= stream.Length - header.Length;
    }

    private sealed record Kept(Inventory Inventory, DateTimeOffset Until);
}
