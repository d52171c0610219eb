using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Gives all products of a category a new one, and lets the old address lead there.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class RenameCategoryModel(AdminDbContext db, CategoryOperations categories) : PageModel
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

        var (newName, errors, result, isMerge) = await categories.RenameAsync(this.Actor, Category, name, cancellationToken);
        ModelState.Accept(errors);
        if (result is null)
            return Page();

        var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
        if (isMerge)
            text = T("The two categories became one.") + " " + text;

        var oldList = QueryString.Create("category", Category.Name).Value;
        TempData.Add(
            result.Changed > 0 ? UndoChangeModel.CreateFlash(this, text, result.At, list: oldList) : Flash.Warn(T("Nothing was changed."))
        );
        return RedirectToPage("/Products/Index", new { category = newName });
    }

    private RedirectToPageResult Missing() => this.Missing("/Products/Index", T("No product has this category."));
}
