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

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        _shop = await StoredShop.ReadAsync(db, cancellationToken);
        Names = OwnOrder.Apply(await categories.GetAsync(), _shop.Identity.CategoryOrder.Select(Category.GetKey), Category.GetKey);
    }

    /// <param name="id">The name of the category.</param>
    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(string? id, int to, CancellationToken cancellationToken)
    {
        await OnGetAsync(cancellationToken);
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
        await OnGetAsync(cancellationToken);
        var previous = AuditPhrase.Was.With(string.Join(", ", Names));
        await SaveAsync([], AuditText.FromList(AuditPhrase.CategoriesSorted, previous), cancellationToken);
        return RedirectToPage();
    }

    private async Task SaveAsync(List<string> order, AuditText details, CancellationToken cancellationToken)
    {
        void AddAuditEntry(ShopIdentity _) => audit.Add(HttpContext, AuditKind.SettingsChanged, AuditPhrase.Shop, details);
        if (!await store.TrySaveAsync(_shop.Identity with { CategoryOrder = order }, _shop.Version, AddAuditEntry, cancellationToken))
            TempData.Add(Flash.Warn(T("The shop was changed at the same time. Try again.")));
    }
}
