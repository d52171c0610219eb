namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>A product as a warning names it.</summary>
/// <param name="Title">The ID if the product is unknown, or the user may not view products.</param>
/// <param name="Url">Its form, or its history if it is deleted; null if there is no title.</param>
internal sealed record NamedProduct(string Title, string? Url = null)
{
    /// <summary>Returns an entry for each positive ID.</summary>
    internal static async Task<Dictionary<int, NamedProduct>> FindAsync(AdminDbContext db, IUrlHelper url, IEnumerable<int> ids)
    {
        var context = url.ActionContext.HttpContext;
        var wanted = ids.Where(id => id > 0).Distinct().ToList();
        var names = wanted.ToDictionary(id => id, id => new NamedProduct($"#{id}"));
        if (wanted.Count == 0 || !context.User.Can(Permissions.ViewProducts))
            return names;

        var deletions = await db
            .ProductHistory.Where(entry => wanted.Contains(entry.ProductId) && entry.Kind == RevisionKind.Deleted)
            .OrderBy(entry => entry.Version)
            .Select(entry => new { Id = entry.ProductId, entry.Title })
            .ToListAsync(context.RequestAborted);
        foreach (var product in deletions)
            names[product.Id] = new(product.Title, url.Page("/Products/Revisions/History", new { id = product.Id }));

        var existing = await db
            .Products.Where(product => wanted.Contains(product.Id))
            .Select(product => new { product.Id, product.Title })
            .ToListAsync(context.RequestAborted);
        foreach (var product in existing)
            names[product.Id] = new(product.Title, url.Page("/Products/Editing/Change", new { id = product.Id }));
        return names;
    }
}
