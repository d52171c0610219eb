using Admin.Data.Shop;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <param name="Name">The new name as it is stored.</param>
/// <param name="Saved">Null if the name has errors.</param>
/// <param name="IsMerge">Whether another category had the new name.</param>
public sealed record Renaming(string Name, InputErrors Errors, BatchChange? Saved = null, bool IsMerge = false);

/// <summary>Renames and orders the categories of the shop.</summary>
public sealed class CategoryOperations(
    AdminDbContext db,
    CategoryChoices categories,
    ProductBatches batches,
    ShopStore shop,
    AuditLog audit
)
{
    /// <summary>Returns the names in the owner's order. Those that it doesn't name follow by name.</summary>
    public static List<string> Sort(IEnumerable<string> names, ShopIdentity identity) =>
        OwnOrder.Apply(names.Order(NameOrder.For(identity)), identity.CategoryOrder.Select(Category.GetKey), Category.GetKey);

    /// <summary>Gives all products of a category a new one, and lets the old address lead there.</summary>
    public async Task<Renaming> RenameAsync(Actor actor, Category category, string? typed, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        var name = TextRule.Clean(typed ?? "") ?? "";
        InputErrors errors = new();
        var label = T("New name");
        var faults = name.Length == 0 ? [FieldErrors.Missing(label)] : FieldErrors.ForText(ProductMembers.Category.Rule, label, name);
        foreach (var error in faults)
            errors.Add("name", error);
        return errors.IsEmpty ? await db.InTransactionAsync(SaveAsync, cancellationToken) : new Renaming(name, errors);

        async Task<Renaming> SaveAsync(CancellationToken token)
        {
            // The category that it is merged into keeps its spelling.
            var other = await db.Products.ReadCategoryAsync(name, token);
            if (other.Products > 0 && other.HasName(name) && !category.HasName(name))
                name = other.Name;

            // This comes first, because the shop ignores it while the old category has products.
            var effects = category.HasName(name) ? null : await shop.AddRenameAsync(new CategoryRename(category.Name, name), token);
            var ids = await db.Products.InCategory(category).Select(product => product.Id).ToListAsync(token);
            var saved = await batches.ApplyAsync(ids, Rename, actor.Name, token);
            if (effects is not null)
                await shop.RecordAsync(saved.At, actor.Name, effects, token);
            return new Renaming(name, errors, saved, effects is { Category.IsMerge: true });
        }

        // Another user can have moved the product before it was locked.
        ProductEdit Rename(ProductEdit product) =>
            product.Content.Details.Category is { } current && category.HasName(current)
                ? product with
                {
                    Content = ProductMembers.Category.Write(product.Content, name),
                }
                : product;
    }

    /// <param name="to">The new position, from 0.</param>
    /// <returns>The previous position; -1 if no product has the category.</returns>
    public Task<int> MoveAsync(Actor actor, string name, int to, CancellationToken cancellationToken) =>
        ChangeOrderAsync(
            actor,
            async (stored, names, token) =>
            {
                var from = names.IndexOf(name);
                var hasNoPlace = Math.Min(from, to) >= ShopIdentity.MaxOrderedCategories && to > from;
                if (from < 0 || hasNoPlace)
                    return from;

                var used = names.ToDictionary(Category.GetKey);
                // The stored order can have another spelling of a name.
                var all = stored.Identity.CategoryOrder.Select(placed => used.GetValueOrDefault(Category.GetKey(placed), placed));
                var order = OwnOrder.MoveAmongUsed([.. all.Union(names)], name, to, names.Contains, ShopIdentity.MaxOrderedCategories);
                var details = ShopAudit.DescribeMove(name, from, Sort(names, stored.Identity with { CategoryOrder = order }).IndexOf(name));
                await SaveOrderAsync(actor, stored, order, details, token);
                return from;
            },
            cancellationToken
        );

    /// <summary>Returns to the alphabetical order.</summary>
    public Task ResetOrderAsync(Actor actor, CancellationToken cancellationToken) =>
        ChangeOrderAsync(
            actor,
            async (stored, names, token) =>
            {
                var previous = AuditPhrase.Was.With(string.Join(", ", names));
                await SaveOrderAsync(actor, stored, [], AuditText.FromList(AuditPhrase.CategoriesSorted, previous), token);
                return true;
            },
            cancellationToken
        );

    /// <param name="change">Gets the locked shop, and the categories in its order.</param>
    private async Task<TResult> ChangeOrderAsync<TResult>(
        Actor actor,
        Func<StoredShop, List<string>, CancellationToken, Task<TResult>> change,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeShop);
        var names = await categories.GetAsync();
        return await db.InTransactionAsync(
            async token =>
            {
                var stored = await StoredShop.LockAsync(db, token);
                return await change(stored, Sort(names, stored.Identity), token);
            },
            cancellationToken
        );
    }

    private Task SaveOrderAsync(
        Actor actor,
        StoredShop locked,
        List<string> order,
        AuditText details,
        CancellationToken cancellationToken
    ) =>
        shop.SaveAsync(locked, locked.Identity with { CategoryOrder = order }, _ => audit.AddShopChange(actor, details), cancellationToken);
}
