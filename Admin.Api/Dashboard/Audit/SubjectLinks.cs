namespace Admin.Api.Dashboard.Audit;

/// <summary>Finds the pages of objects in audit entries, if the objects exist and the viewer can see them.</summary>
internal sealed class SubjectLinks(IUrlHelper url, ClaimsPrincipal viewer, IReadOnlyDictionary<string, string?> pages)
{
    internal static async Task<SubjectLinks> FindAsync(
        AdminDbContext db,
        IUrlHelper url,
        ClaimsPrincipal viewer,
        IEnumerable<Change> changes,
        CancellationToken cancellationToken
    )
    {
        var subjects = changes.Select(change => change.Entry?.Subject.Split(' ', 2)).OfType<string[]>().ToList();
        var pages = new Dictionary<string, string?>();
        if (viewer.Can(Permissions.ViewUsers))
        {
            var names = Names("user");
            foreach (var user in await db.Users.Where(user => names.Contains(user.UserName!)).ToListAsync(cancellationToken))
                pages[$"user {user.UserName}"] = url.Page("/Users/Change", new { id = user.Id });
        }

        if (viewer.Can(Permissions.ViewGroups))
        {
            var names = Names("group");
            foreach (var group in await db.Groups.Where(group => names.Contains(group.Name)).ToListAsync(cancellationToken))
                pages[$"group {group.Name}"] = url.Page("/Groups/Change", new { id = group.Id });
        }

        return new SubjectLinks(url, viewer, pages);

        List<string> Names(string type) => [.. subjects.Where(parts => parts[0] == type).Select(parts => parts[^1])];
    }

    internal string? Find(Change change) =>
        change switch
        {
            { IsBatch: true } => url.Page("/Audit/Batch", new { at = change.At.Ticks, who = change.Actor }),
            { Product.Revision: { } product } => url.Page(
                product.Kind == RevisionKind.Deleted ? "/Products/Revisions/History" : "/Products/Editing/Change",
                new { id = product.ProductId }
            ),
            { Entry.Kind: AuditKind.DeadLetterReplayed or AuditKind.DeadLetterDiscarded } when viewer.Can(Permissions.ViewDeadLetters) =>
                url.Page("/DeadLetters/Index", new { queue = change.Entry.Subject.Split('.')[0] }),
            { Entry.Kind: AuditKind.TokenAdded or AuditKind.TokenRevoked } when viewer.Can(Permissions.ViewTokens) => url.Page(
                "/Tokens/Index"
            ),
            { CorrectedSale: { } id } when viewer.Can(Permissions.ViewProducts) => url.Page("/Products/Revisions/History", new { id }),
            _ => pages.GetValueOrDefault(change.Entry!.Subject),
        };
}
