using Admin.Data.Seeding;

namespace Admin.Api.Dashboard.Audit;

/// <summary>Finds the names of the users who made changes. The history and the audit log store their user names.</summary>
internal sealed class ActorNames(AdminDbContext db)
{
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    /// <summary>Returns the actors that have a name of their own in the language of the page.</summary>
    internal static (string Actor, string Name)[] ListOthers() =>
        [("command line", T("Setup")), ("command line: root", T("Setup")), (DemoData.Actor, T("Sample data"))];

    /// <summary>Returns the name of the user or, in the language of the page, another source of the change.</summary>
    internal async Task<string> FindAsync(string actor)
    {
        // The first account is created by a setting, or by a command in a container or an installation script.
        if (actor is "command line" or "command line: root")
            return T("Setup");

        // User names have no spaces.
        if (actor.Contains(' ', StringComparison.Ordinal))
            return StoredText.Translate(actor);

        if (!_names.TryGetValue(actor, out var name))
        {
            var normalized = actor.ToUpperInvariant();
            name = await db.Users.Where(user => user.NormalizedUserName == normalized).Select(user => user.Name).SingleOrDefaultAsync();
            name ??= actor == DemoData.Actor ? T("Sample data") : null;
            _names[actor] = name = string.IsNullOrWhiteSpace(name) ? actor : name;
        }

        return name;
    }
}
