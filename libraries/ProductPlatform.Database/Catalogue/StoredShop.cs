using System.Text.Json;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>The only row of the table <c>shop</c>, in both databases. It is missing until an identity is saved.</summary>
public sealed class StoredShop
{
    public const int OnlyId = 1;

    public int Id { get; init; } = OnlyId;

    /// <summary>Increases like the version of a product; 0 for the default identity.</summary>
    public long Version { get; set; }

    public ShopIdentity Identity
    {
        get =>
            (SettingsJson is null ? Basics : Basics.With(JsonElement.Parse(SettingsJson))) with
            {
                HidesName = HidesName,
                TileShape = TileShape,
                DefaultLink = DefaultLink,
                CountsVisits = CountsVisits,
                PriceNote = PriceNote,
            };
        set
        {
            Basics = ShopMembers.SelectForIdentityColumn(value);
            SettingsJson = ShopMembers.UpdateSettingsColumn(SettingsJson, value);
            HidesName = value.HidesName;
            TileShape = value.TileShape;
            DefaultLink = value.DefaultLink;
            CountsVisits = value.CountsVisits;
            PriceNote = value.PriceNote;
        }
    }

    public IReadOnlyList<CategoryRename> Renames
    {
        get => RenamesJson is null ? [] : JsonSerializer.Deserialize<List<CategoryRename>>(RenamesJson, JsonSerializerOptions.Web)!;
        set => RenamesJson = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
    }

    /// <summary>The renames have a version of their own, so that they cause no conflict in the form of the identity.</summary>
    public long RenamesVersion { get; set; }

    /// <summary>The members of the column <c>identity</c>. The other members have the columns below.</summary>
    internal ShopIdentity Basics { get; private set; } = ShopIdentity.Default;
    internal bool HidesName { get; private set; }
    internal string? TileShape { get; private set; }
    internal string? DefaultLink { get; private set; }
    internal bool CountsVisits { get; private set; }
    internal string? PriceNote { get; private set; }
    internal string? RenamesJson { get; private set; }

    /// <summary>All members without a column of their own. A new one needs no migration.</summary>
    internal string? SettingsJson { get; private set; }

    /// <summary>Returns the row without tracking it, or the default identity.</summary>
    public static async Task<StoredShop> ReadAsync(DbContext db, CancellationToken cancellationToken) =>
        await db.Set<StoredShop>().AsNoTracking().SingleOrDefaultAsync(cancellationToken) ?? new StoredShop();

    /// <summary>Returns the tracked row and locks it until the transaction ends. A missing row is created.</summary>
    public static async Task<StoredShop> LockAsync(DbContext db, CancellationToken cancellationToken)
    {
        var identity = StoredShopModel.Serialize(ShopIdentity.Default);
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO shop (id, version, identity) VALUES ({OnlyId}, 0, {identity}) ON DUPLICATE KEY UPDATE id = id",
            cancellationToken
        );
        return await db.Set<StoredShop>().SingleAsync(cancellationToken);
    }
}

/// <summary>Stores the identity as JSON, because it is only read and replaced as a whole.</summary>
public sealed class StoredShopModel : IEntityTypeConfiguration<StoredShop>
{
    public void Configure(EntityTypeBuilder<StoredShop> builder)
    {
        builder.ToTable("shop");
        builder.Property(shop => shop.Id).ValueGeneratedNever();
        builder.Ignore(shop => shop.Identity).Ignore(shop => shop.Renames);
        builder
            .Property(shop => shop.Basics)
            .HasColumnName("identity")
            .HasColumnType("text")
            .HasConversion(identity => Serialize(identity), json => Parse(json));
        builder.Property(shop => shop.HidesName);
        builder.Property(shop => shop.TileShape).HasMaxLength(20);
        builder.Property(shop => shop.DefaultLink).HasMaxLength(ShopIdentity.MaxAddressLength);
        builder.Property(shop => shop.CountsVisits);
        builder.Property(shop => shop.PriceNote).HasMaxLength(ShopIdentity.MaxPriceNoteLength);
        builder.Property(shop => shop.SettingsJson).HasColumnName("settings").HasColumnType("mediumtext");
        builder.Property(shop => shop.RenamesJson).HasColumnName("renames").HasColumnType("text");
    }

    internal static string Serialize(ShopIdentity identity) => JsonSerializer.Serialize(identity, JsonSerializerOptions.Web);

    internal static ShopIdentity Parse(string json) => JsonSerializer.Deserialize<ShopIdentity>(json, JsonSerializerOptions.Web)!;
}

public static class ShopCalendarQueries
{
    extension(ShopCalendar)
    {
        /// <summary>Returns the calendar of the stored time zone.</summary>
        public static async Task<ShopCalendar> ReadAsync(DbContext db, CancellationToken cancellationToken) =>
            ShopCalendar.For((await StoredShop.ReadAsync(db, cancellationToken)).Identity);
    }
}
