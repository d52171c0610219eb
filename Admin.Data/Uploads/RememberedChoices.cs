namespace Admin.Data.Uploads;

/// <summary>What a user has chosen in the last import of a file with certain headings.</summary>
public sealed class RememberedChoices
{
    /// <summary>Long enough for a list that comes once a year.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(400);

    public int UserId { get; init; }

    /// <summary>A hash of the headings, as 64 hexadecimal digits.</summary>
    public required string HeadingsKey { get; init; }

    /// <summary>A JSON object with the arguments of the import.</summary>
    public required string Choices { get; init; }

    public DateTime UsedAt { get; init; }
}

public sealed class ImportChoiceStore(AdminDbContext db, TimeProvider time)
{
    public Task<string?> FindAsync(int userId, string headingsKey, CancellationToken cancellationToken) =>
        db.Set<RememberedChoices>()
            .Where(row => row.UserId == userId && row.HeadingsKey == headingsKey)
            .Select(row => row.Choices)
            .SingleOrDefaultAsync(cancellationToken);

    /// <summary>Replaces the earlier choices. It saves nothing for a user who was deleted meanwhile.</summary>
    public Task SaveAsync(int userId, string headingsKey, string choices, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"""
            REPLACE INTO import_choices (user_id, headings_key, choices, used_at)
            SELECT id, {headingsKey}, {choices}, {time.GetUtcNow().UtcDateTime} FROM users WHERE id = {userId}
            """,
            cancellationToken
        );
}

internal sealed class RememberedChoicesModel : IEntityTypeConfiguration<RememberedChoices>
{
    public void Configure(EntityTypeBuilder<RememberedChoices> choices)
    {
        choices.ToTable("import_choices");
        choices.HasKey(c => new { c.UserId, c.HeadingsKey });
        choices.Property(c => c.HeadingsKey).HasMaxLength(64).UseCollation("ascii_bin").HasCharSet("ascii");
        choices.HasIndex(c => c.UsedAt).HasDatabaseName("ix_import_choices_used_at");
        choices.HasOne<User>().WithMany().HasForeignKey(c => c.UserId).HasConstraintName("fk_import_choices_user");
    }
}
