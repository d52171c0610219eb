using System.Buffers.Binary;
using System.Text;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Insights;

/// <summary>The views of a product and the clicks on its button on one day of the shop. The product may have been deleted.</summary>
public sealed class ProductVisits
{
    public DateOnly Day { get; init; }
    public int ProductId { get; init; }

    /// <summary>Sample data has rows of its own, so that its removal keeps real visits.</summary>
    public bool IsSample { get; init; }
    public long Views { get; init; }
    public long Clicks { get; init; }
}

/// <summary>The searches for a text with one outcome on one day of the shop.</summary>
public sealed class SearchCount
{
    /// <summary>The key of the searches whose texts exceeded a limit.</summary>
    internal const long OtherKey = 0;

    public DateOnly Day { get; init; }

    /// <summary>A hash of the text. The collation of the text would take different words for equal.</summary>
    public long TextKey { get; private init; }
    public bool Found { get; init; }
    public bool IsSample { get; init; }

    /// <summary>Null for the searches whose texts exceeded a limit.</summary>
    public string? Text
    {
        get;
        init
        {
            field = value;
            TextKey = GetKey(value);
        }
    }

    public long Searches { get; init; }

    /// <summary>The number of these searches that have shown only similar products.</summary>
    public long Similar { get; init; }

    internal static long GetKey(string? text) =>
        text is null ? OtherKey : BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}

/// <summary>The visitors who came from one site on one day of the shop.</summary>
public sealed class ArrivalCount
{
    /// <summary>The source of the arrivals whose hosts exceeded a limit. No host has this name.</summary>
    internal const string OtherSource = "*";

    public DateOnly Day { get; init; }

    /// <summary>A host name; empty if the browser named no site.</summary>
    public string Source { get; init; } = "";
    public bool IsSample { get; init; }
    public long Arrivals { get; init; }
}

internal sealed class VisitModel
    : IEntityTypeConfiguration<ProductVisits>,
        IEntityTypeConfiguration<SearchCount>,
        IEntityTypeConfiguration<ArrivalCount>
{
    public void Configure(EntityTypeBuilder<ProductVisits> visits)
    {
        visits.ToTable("product_visits");
        visits.HasKey(v => new
        {
            v.Day,
            v.ProductId,
            v.IsSample,
        });
        visits.HasIndex(v => v.ProductId).HasDatabaseName("ix_product_visits_product_id");
    }

    public void Configure(EntityTypeBuilder<SearchCount> searches)
    {
        searches.ToTable("searches");
        searches.HasKey(s => new
        {
            s.Day,
            s.TextKey,
            s.Found,
            s.IsSample,
        });
        searches.Property(s => s.Text).HasMaxLength(VisitsCounted.MaxTextLength);
        searches.Property(s => s.Similar).HasDefaultValue(0L);
        searches.HasIndex(s => s.IsSample).HasDatabaseName("ix_searches_is_sample");
    }

    public void Configure(EntityTypeBuilder<ArrivalCount> arrivals)
    {
        arrivals.ToTable("arrivals");
        arrivals.HasKey(a => new
        {
            a.Day,
            a.Source,
            a.IsSample,
        });
        arrivals.Property(a => a.Source).HasMaxLength(ArrivalsCounted.MaxSourceLength);
    }
}
