using System.Text.Json;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;

namespace Admin.Data.Shop;

/// <summary>What a change of products has done to the shop's settings. It has the time and the actor of their history entries.</summary>
public sealed class ShopRevision
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    public long Id { get; init; }
    public DateTime ChangedAt { get; init; }
    public required string Actor { get; init; }

    /// <summary>The <see cref="ShopEffects"/> as JSON.</summary>
    public required string Effects { get; init; }

    public static ShopRevision Create(DateTime at, string actor, ShopEffects effects) =>
        new()
        {
            ChangedAt = at,
            Actor = actor,
            Effects = JsonSerializer.Serialize(effects, Json),
        };

    /// <returns>Null if the change concerned only products.</returns>
    public static async Task<ShopEffects?> FindAsync(AdminDbContext db, DateTime at, string actor, CancellationToken cancellationToken) =>
        await db
            .ShopHistory.Where(entry => entry.ChangedAt == at && entry.Actor == actor)
            .Select(entry => entry.Effects)
            .FirstOrDefaultAsync(cancellationToken)
            is { } json
            ? JsonSerializer.Deserialize<ShopEffects>(json, Json)
            : null;
}

/// <summary>The parts that the change didn't write are null or empty.</summary>
public sealed record ShopEffects
{
    public NameChange? Category { get; init; }
    public NameChange? Attribute { get; init; }

    /// <summary>The former names of categories.</summary>
    public Overwritten<IReadOnlyList<CategoryRename>>? Addresses { get; init; }

    /// <summary>All <see cref="ShopMembers"/> before and after the import of a shop.</summary>
    public Overwritten<JsonElement>? Settings { get; init; }

    public IReadOnlyList<SavedPage> Pages { get; init; } = [];
}

/// <param name="Previous">The version that was replaced; null for an added page.</param>
public sealed record SavedPage(int Id, long? Previous, long Written);

/// <param name="IsMerge">True for a merge and for its undo. Otherwise, the two names have swapped their places in the order.</param>
public sealed record NameChange(string From, string To, bool IsMerge);

public sealed record Overwritten<T>(T Previous, T Written);

internal sealed class ShopRevisionModel : IEntityTypeConfiguration<ShopRevision>
{
    public void Configure(EntityTypeBuilder<ShopRevision> revision)
    {
        revision.ToTable("shop_history");
        revision.Property(row => row.Actor).HasMaxLength(150);
        revision.Property(row => row.Effects).HasColumnType("mediumtext");
        revision.HasIndex(row => row.ChangedAt).HasDatabaseName("ix_shop_history_changed_at");
    }
}
