using System.Text.Json;

namespace Admin.Data.Actions;

/// <summary>Identifies an action. Values of the request are hashed with SHA-256, because they can contain a password.</summary>
/// <param name="Id">Equal for all repetitions of the action.</param>
/// <param name="Content">What the caller has asked for.</param>
public sealed record ActionKey(string Id, string Content)
{
    internal const int Length = 2 * SHA256.HashSizeInBytes;
    internal const string DraftContent = "draft";

    /// <summary>The value of <see cref="IdentifyForm"/>, by which a page asks for the progress.</summary>
    public string? FormId { get; init; }

    public static string IdentifyForm(int user, string form) => Hash([$"form of user {user}", form]);

    /// <param name="id">The caller, and the value by which the caller names the action.</param>
    public static ActionKey Create(IEnumerable<string?> id, IEnumerable<string?> content) => new(Hash(id), Hash(content));

    /// <summary>Returns the key of a draft that adds something. It is the same for all values of the draft.</summary>
    public static ActionKey ForDraft(int user, string draft) => new(Hash([$"draft of user {user}", draft]), DraftContent);

    private static string Hash(IEnumerable<string?> parts) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(parts)));
}

/// <summary>An action that was done, with the answer to its repetitions.</summary>
public sealed class ConfirmedAction
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(7);

    /// <summary>The key of a draft stays for 90 days in all, because each edit keeps the draft in the browser for another week.</summary>
    internal const string ExpiryCondition =
        "started_at < {0} AND (content <> '" + ActionKey.DraftContent + "' OR started_at < {0} - INTERVAL 83 DAY)";

    public required string Id { get; init; }
    public required string Content { get; init; }
    public DateTime StartedAt { get; init; }

    /// <summary>JSON without secrets; null while the action runs.</summary>
    public string? Result { get; init; }

    /// <inheritdoc cref="ActionKey.FormId"/>
    public string? FormId { get; init; }

    /// <summary>With <see cref="Total"/>, the <see cref="ActionProgress"/>.</summary>
    public int? Done { get; init; }
    public int? Total { get; init; }
}

internal sealed class ConfirmedActionModel : IEntityTypeConfiguration<ConfirmedAction>
{
    public void Configure(EntityTypeBuilder<ConfirmedAction> action)
    {
        action.ToTable("confirmed_actions");
        action.Property(row => row.Id).HasMaxLength(ActionKey.Length);
        action.Property(row => row.Content).HasMaxLength(ActionKey.Length);
        action.Property(row => row.Result).HasColumnType("mediumtext");
        action.Property(row => row.FormId).HasMaxLength(ActionKey.Length);
        action.HasIndex(row => row.FormId).HasDatabaseName("ix_confirmed_actions_form_id");
        action.HasIndex(row => row.StartedAt).HasDatabaseName("ix_confirmed_actions_started_at");
    }
}
