using static Admin.Data.Audit.AuditKind;

namespace Admin.Api.Dashboard.Audit;

/// <summary>A kind of change in the list: an entry of the products' history or of the audit log.</summary>
/// <param name="Area">The group of kinds in the filter.</param>
/// <param name="Name">The English name; <see cref="Label"/> translates it.</param>
internal sealed record ChangeKind(string Area, string View, string Name)
{
    // Addresses and saved filters contain these values.
    private const string Roles = "Groups";
    private const string FailedMessages = "Dead letters";

    internal static readonly string Access = Translatable("Access");

    internal static readonly IReadOnlyList<ChangeKind> All =
    [
        new(RevisionKind.Created, Translatable("Product added"), Translatable("added"), "good"),
        new(RevisionKind.Updated, Translatable("Product changed"), Translatable("changed")),
        new(RevisionKind.Deleted, Translatable("Product deleted"), Translatable("deleted"), "bad"),
        new(RevisionKind.Restored, Translatable("Product restored"), Translatable("restored"), "good"),
        new(Imported, Translatable("Imported"), Translatable("Products"), Permissions.ViewProducts),
        new(UserAdded, Translatable("User added"), Translatable("Users"), Permissions.ViewUsers),
        new(UserChanged, Translatable("User changed"), Translatable("Users"), Permissions.ViewUsers),
        new(UserDeleted, Translatable("User deleted"), Translatable("Users"), Permissions.ViewUsers),
        new(PasswordChanged, Translatable("Password changed"), Translatable("Users"), Permissions.ViewUsers),
        new(SessionsRevoked, Translatable("Sessions ended"), Translatable("Users"), Permissions.ViewUsers),
        new(SettingsChanged, Translatable("Settings changed"), Translatable("Settings"), Permissions.ViewUsers),
        new(GroupAdded, Translatable("Role added"), Roles, Permissions.ViewGroups),
        new(GroupChanged, Translatable("Role changed"), Roles, Permissions.ViewGroups),
        new(GroupDeleted, Translatable("Role deleted"), Roles, Permissions.ViewGroups),
        new(TokenAdded, Translatable("Token added"), Translatable("API tokens"), Permissions.ViewTokens),
        new(TokenRevoked, Translatable("Token revoked"), Translatable("API tokens"), Permissions.ViewTokens),
        new(DeadLetterReplayed, Translatable("Failed message replayed"), FailedMessages, Permissions.ViewDeadLetters),
        new(DeadLetterDiscarded, Translatable("Failed message discarded"), FailedMessages, Permissions.ViewDeadLetters),
        new(CommandRun, Translatable("Command run"), Translatable("Commands"), Permissions.ViewProducts),
        new(SignedIn, Translatable("Signed in"), Access, Permissions.ViewAudit),
        new(SignInRefused, Translatable("Sign in refused"), Access, Permissions.ViewAudit, "bad"),
        new(SignedOut, Translatable("Signed out"), Access, Permissions.ViewAudit),
        new(AccessRefused, Translatable("Access refused"), Access, Permissions.ViewAudit, "bad"),
        new(Exported, Translatable("Exported"), Access, Permissions.ViewAudit),
    ];

    private ChangeKind(RevisionKind revision, string name, string verb, string? badgeClass = null)
        : this(Translatable("Products"), Permissions.ViewProducts, name) => (Revision, Verb, BadgeClass) = (revision, verb, badgeClass);

    private ChangeKind(AuditKind entry, string name, string area, string view, string? badgeClass = null)
        : this(area, view, name) => (Entry, BadgeClass) = (entry, badgeClass);

    internal AuditKind? Entry { get; }
    internal RevisionKind? Revision { get; }

    /// <summary>The English word for a change of a product; pages translate it.</summary>
    internal string Verb { get; } = "";
    internal string? BadgeClass { get; }

    /// <summary>The value of the query parameter <c>kind</c>.</summary>
    internal string Value => Entry?.ToString() ?? $"Product{Revision}";

    internal string Label => T(Name);

    internal static string GetAreaLabel(string area) =>
        area switch
        {
            Roles => T("Roles"),
            FailedMessages => T("Failed messages"),
            _ => T(area),
        };

    internal static ChangeKind From(AuditKind entry) => All.First(kind => kind.Entry == entry);

    internal static ChangeKind From(RevisionKind revision) => All.First(kind => kind.Revision == revision);

    /// <summary>Returns the kinds that a user has permissions for. The permission for the audit log includes all of its entries.</summary>
    internal static IReadOnlyList<ChangeKind> For(ClaimsPrincipal user) =>
        [.. All.Where(kind => user.Can(kind.View) || (kind.Entry is not null && user.Can(Permissions.ViewAudit)))];

    internal static string DescribeMany(RevisionKind[] kinds) =>
        kinds switch
        {
            [RevisionKind.Created] => T("Products added"),
            [RevisionKind.Deleted] => T("Products deleted"),
            [RevisionKind.Restored] => T("Products restored"),
            _ => T("Products changed"),
        };

    internal static string Describe(ProductCount count) =>
        count.Kind switch
        {
            RevisionKind.Created => Counted(count.Count, "1 added", "{0} added"),
            RevisionKind.Updated => Counted(count.Count, "1 changed", "{0} changed"),
            RevisionKind.Deleted => Counted(count.Count, "1 deleted", "{0} deleted"),
            _ => Counted(count.Count, "1 restored", "{0} restored"),
        };
}
