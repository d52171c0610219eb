using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Main.Data.Likes;

/// <summary>A like that was removed, without its visitor. <c>reconcile</c> needs it to recognize a removal that is in transit.</summary>
public sealed class RemovedLike
{
    /// <summary>The ID that the like had.</summary>
    public long Id { get; init; }

    public int ProductId { get; init; }

    /// <summary>The message ID of the like.</summary>
    public Guid MessageId { get; init; }

    /// <summary>The message ID of the removal.</summary>
    public Guid RemovalId { get; init; }

    public DateTime RemovedAt { get; init; }

    /// <summary>Forces the index, because the server would read all rows for a query that sorts by ID.</summary>
    public static IQueryable<RemovedLike> Since(MainDbContext db, DateTime time) =>
        db.RemovedLikes.FromSql($"SELECT * FROM removed_likes FORCE INDEX (ix_removed_likes_removed_at) WHERE removed_at >= {time}");
}

internal sealed class RemovedLikeModel : IEntityTypeConfiguration<RemovedLike>
{
    public void Configure(EntityTypeBuilder<RemovedLike> like)
    {
        like.ToTable("removed_likes");
        like.Property(l => l.Id).ValueGeneratedNever();
        like.HasIndex(l => l.ProductId).HasDatabaseName("ix_removed_likes_product");
        like.HasIndex(l => l.RemovedAt).HasDatabaseName("ix_removed_likes_removed_at");
    }
}
