using Admin.Application.Shop;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Puts the categories of the shop into the owner's order.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class CategoriesModel(CategoryChoices choices, ShopStore store, CategoryOperations categories) : PageModel
{
    internal List<string> Names { get; private set; } = [];

    internal bool HasOwnOrder { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var shop = await store.ReadAsync(cancellationToken);
        Names = CategoryOperations.Sort(await choices.GetAsync(), shop);
        HasOwnOrder = shop.CategoryOrder.Count > 0;
    }

    /// <param name="id">The name of the category.</param>
    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(string? id, int to, CancellationToken cancellationToken) =>
        await categories.MoveAsync(this.Actor, id ?? "", to, cancellationToken) is >= 0 and var from
            ? Moving.Return(this, id, up: to < from)
            : this.Missing("/Shop/Categories", T("No product has this category."));

    public async Task<IActionResult> OnPostResetAsync(CancellationToken cancellationToken)
    {
        await categories.ResetOrderAsync(this.Actor, cancellationToken);
        return RedirectToPage();
    }
}
