namespace Admin.Data.Likes;

/// <summary>The likes of a product in a quarter hour. Rows that earlier versions wrote cover an hour.</summary>
public sealed class LikePeriod
{
    internal static readonly TimeSpan Length = TimeSpan.FromMinutes(15);

    /// <summary>The ID of the product, which may have been deleted.</summary>
    public int ProductId { get; init; }

    /// <summary>The start of the period in UTC.</summary>
    public DateTime Start { get; init; }
    public ulong Likes { get; set; }

    /// <summary>Sample likes precede the creation of their product, so they never share a period with real ones.</summary>
    public bool IsSample { get; init; }

    /// <summary>Returns the start of the period that contains a UTC time.</summary>
    internal static DateTime GetStart(DateTime time) => new(time.Ticks - time.Ticks % Length.Ticks, DateTimeKind.Utc);
}

internal sealed class LikePeriodModel : IEntityTypeConfiguration<LikePeriod>
{
    public void Configure(EntityTypeBuilder<LikePeriod> period)
    {
        // The table and column names are kept from versions that counted by the hour.
        period.ToTable("product_likes_hourly");
        period.Property(p => p.Start).HasColumnName("hour").HasPrecision(0);
        period.HasKey(p => new { p.ProductId, p.Start });
        period.Property(p => p.ProductId).ValueGeneratedNever();
        period.HasIndex(p => p.Start).HasDatabaseName("ix_product_likes_hourly_hour");
    }
}
