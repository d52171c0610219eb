using Admin.Api.Dashboard.Products;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Puts the categories of the shop into the owner's order.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class CategoriesModel(AdminDbContext db, CategoryChoices categories, ShopStore store, AuditLog audit) : PageModel
{
    private StoredShop _shop = null!;

    internal List<string> Names { get; private set; } = [];

    internal bool HasOwnOrder => _shop.Identity.CategoryOrder.Count > 0;

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Load(await categories.GetAsync(), await StoredShop.ReadAsync(db, cancellationToken));

    /// <param name="id">The name of the category.</param>
    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(string? id, int to, CancellationToken cancellationToken)
    {
        Load(await categories.GetAsync(), await store.LockAsync(cancellationToken));
        if (id is null || !Names.Contains(id))
            return this.Missing("/Shop/Categories", T("No product has this category."));

        var isUp = to < Names.IndexOf(id);
        var order = OwnOrder.Move(Names, id, isUp ? Math.Min(to, ShopIdentity.MaxOrderedCategories - 1) : to);
        await SaveAsync(
            [.. order.Take(ShopIdentity.MaxOrderedCategories)],
            Moving.Describe(id, Names.IndexOf(id), order.IndexOf(id)),
            cancellationToken
        );
        return Moving.Return(this, id, isUp);
    }

    public async Task<IActionResult> OnPostResetAsync(CancellationToken cancellationToken)
    {
        Load(await categories.GetAsync(), await store.LockAsync(cancellationToken));
        var previous = AuditPhrase.Was.With(string.Join(", ", Names));
        await SaveAsync([], AuditText.FromList(AuditPhrase.CategoriesSorted, previous), cancellationToken);
        return RedirectToPage();
    }

    private void Load(IEnumerable<string> names, StoredShop shop)
    {
        _shop = shop;
        Names = OwnOrder.Apply(names, shop.Identity.CategoryOrder.Select(Category.GetKey), Category.GetKey);
    }

    private async Task SaveAsync(List<string> order, AuditText details, CancellationToken cancellationToken)
    {
        void AddAuditEntry(ShopIdentity _) => audit.Add(HttpContext, AuditKind.SettingsChanged, AuditPhrase.Shop, details);
        await store.SaveAsync(_shop, _shop.Identity with { CategoryOrder = order }, AddAuditEntry, cancellationToken);
    }
}
