using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// The private values of a product as a user has saved them. The newest entry has the current note. Notes aren't in the product's row or
/// its history, so saving one makes no version, event or webhook.
/// </summary>
public sealed class PrivateEntry
{
    public long Id { get; private set; }

    /// <summary>The ID of the product, which may have been deleted.</summary>
    public int ProductId { get; init; }
    public string? Note { get; init; }
    public Availability Availability { get; init; }

    /// <summary>When the product got that availability.</summary>
    public DateTime? Since { get; init; }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? DealPrice { get; init; }
    public required string Actor { get; init; }
    public DateTime ChangedAt { get; init; }

    public Deal Deal => Deal.None.WithStart(Availability, Since) with { Price = DealPrice };

    internal static PrivateEntry From(Product product, string? note, string actor, DateTime now) =>
        new()
        {
            ProductId = product.Id,
            Note = note,
            Availability = product.Content.Display.GetAvailability(),
            Since = product.Deal.GetStart(product.Content.Display.GetAvailability()),
            DealPrice = product.Deal.Price,
            Actor = actor,
            ChangedAt = now,
        };
}

internal sealed class PrivateEntryModel : IEntityTypeConfiguration<PrivateEntry>
{
    public void Configure(EntityTypeBuilder<PrivateEntry> entry)
    {
        entry.ToTable("private_entries");
        entry.Property(row => row.Note).HasMaxLength(PrivateValues.NoteRule.MaxLength);
        entry.Property(row => row.Availability).HasConversion<string>().HasMaxLength(20);
        entry.Property(row => row.Actor).HasMaxLength(150);
        entry.HasIndex(row => row.ProductId).HasDatabaseName("ix_private_entries_product_id");
        entry.HasIndex(row => row.ChangedAt).HasDatabaseName("ix_private_entries_changed_at");
    }
}

public static class PrivateNotes
{
    /// <summary>Returns the newest entry of each product that has a note.</summary>
    public static IQueryable<PrivateEntry> CurrentNotes(this AdminDbContext db) =>
        db
            .PrivateEntries.AsNoTracking()
            .Where(entry =>
                entry.Note != null && !db.PrivateEntries.Any(later => later.ProductId == entry.ProductId && later.Id > entry.Id)
            );

    /// <summary>Returns the notes of some products by their IDs.</summary>
    public static Task<Dictionary<int, string>> ReadNotesAsync(
        this AdminDbContext db,
        IEnumerable<int> products,
        CancellationToken cancellationToken
    )
    {
        var ids = products.ToList();
        return db.CurrentNotes()
            .Where(entry => ids.Contains(entry.ProductId))
            .Select(entry => new { entry.ProductId, entry.Note })
            .ToDictionaryAsync(entry => entry.ProductId, entry => entry.Note!, cancellationToken);
    }

    public static async Task<string?> ReadNoteAsync(this AdminDbContext db, int product, CancellationToken cancellationToken) =>
        (await db.ReadNotesAsync([product], cancellationToken)).GetValueOrDefault(product);
}
