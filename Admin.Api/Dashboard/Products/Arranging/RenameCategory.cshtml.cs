using Admin.Api.Dashboard.Products.Revisions;
using Admin.Data.Shop;
using Admin.Importing.Fields;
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

        var result = await RenameAsync(newName, cancellationToken);
        var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
        var oldList = QueryString.Create("category", Category.Name).Value;
        TempData.Add(
            result.Changed > 0 ? UndoChangeModel.CreateFlash(this, text, result.At, list: oldList) : Flash.Warn(T("Nothing was changed."))
        );
        return RedirectToPage("/Products/Index", new { category = newName });
    }

    private async Task<BatchChange> RenameAsync(string name, CancellationToken cancellationToken)
    {
        // This comes first, because the shop ignores it while the old category has products.
        if (!Category.HasName(name))
            await shop.AddRenameAsync(new CategoryRename(Category.Name, name), cancellationToken);

        var ids = await db.Products.InCategory(Category).Select(product => product.Id).ToListAsync(cancellationToken);
        return await batches.ApplyAsync(ids, Rename, User.Name(), cancellationToken);

        // Another user can have moved the product before it was locked.
        ProductEdit Rename(ProductEdit product) =>
            product.Content.Details.Category is { } current && Category.HasName(current)
                ? product with
                {
                    Content = ProductRules.Category.Write(product.Content, name),
                }
                : product;
    }

    private RedirectToPageResult Missing() => this.Missing("/Products/Index", T("No product has this category."));
}
