using Admin.Api.Dashboard.Products.Revisions;
using Admin.Api.Fields;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Gives all products of a category a new one, and lets the old address lead there.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class RenameCategoryModel(AdminDbContext db, ProductBatches batches, ShopStore shop) : PageModel
{
    internal Category Category { get; private set; } = null!;

    internal string? Back => Url.Page("/Products/Index", new { category = Category.Name });

    public async Task<IActionResult> OnGetAsync(string? category, CancellationToken cancellationToken)
    {
        Category = await db.Products.FindCategoryAsync(category ?? "", cancellationToken);
        return Category.Products == 0 ? Missing() : Page();
    }

    public async Task<IActionResult> OnPostAsync([FromForm] string? category, [FromForm] string? name, CancellationToken cancellationToken)
    {
        Category = await db.Products.ReadCategoryAsync(category ?? "", cancellationToken);
        if (Category.Products == 0)
            return Missing();

        var newName = TextRule.Clean(name ?? "") ?? "";
        var errors =
            newName.Length == 0 ? [FieldErrors.Missing(T("New name"))] : FieldErrors.ForText(ProductRules.Category, T("New name"), newName);
        foreach (var error in errors)
            ModelState.AddModelError("name", error);
        if (!ModelState.IsValid)
            return Page();

        // This comes first, because the shop ignores it while the old category has products.
        if (!Category.HasName(newName))
            await shop.AddRenameAsync(new CategoryRename(Category.Name, newName), cancellationToken);

        await ChangeProductsAsync(newName, cancellationToken);
        return RedirectToPage("/Products/Index", new { category = newName });
    }

    private async Task ChangeProductsAsync(string name, CancellationToken cancellationToken)
    {
        var products = await db.Products.AsNoTracking().InCategory(Category).ToListAsync(cancellationToken);
        var edits = products
            .Where(product => product.Category != name)
            .Select(product => ProductEdit.From(product) with { Content = ProductRules.Category.Write(product.Content, name) });
        var result = await batches.ChangeAsync([.. edits], User.Name(), cancellationToken);
        var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
        var oldList = QueryString.Create("category", Category.Name).Value;
        TempData.Add(
            result.Changed > 0 ? UndoChangeModel.CreateFlash(this, text, result.At, list: oldList) : Flash.Warn(T("Nothing was changed."))
        );
        if (result.Skipped > 0)
        {
            TempData.Add(
                Flash.Warn(
                    Counted(
                        result.Skipped,
                        "{0} had been changed by another user meanwhile and stays as it is.",
                        "{0} had been changed by another user meanwhile and stay as they are."
                    )
                )
            );
        }
    }

    private RedirectToPageResult Missing() => this.Missing("/Products/Index", T("No product has this category."));
}
