using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Lists the values of an attribute, and renames, merges or removes its name or one of its values in all products.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class RenameAttributeModel(AdminDbContext db, AttributeOperations attributes) : PageModel
{
    internal const string Path = "/Products/Arranging/RenameAttribute";

    /// <summary>The spelling that most products have.</summary>
    internal string Name { get; private set; } = "";

    /// <summary>Null if the page is about the name.</summary>
    internal string? Value { get; private set; }

    internal int Products { get; private set; }

    /// <summary>One page of the values.</summary>
    internal List<UsedText> Values { get; private set; } = [];

    internal PageLinks Links { get; private set; } = null!;

    public async Task<IActionResult> OnGetAsync([FromQuery] string? name, [FromQuery] string? value, CancellationToken cancellationToken) =>
        await LoadAsync(name, value, cancellationToken) is null ? AttributesModel.Missing(this) : Page();

    /// <param name="to">The new name, or the new values.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromQuery] string? name,
        [FromQuery] string? value,
        [FromForm] string? to,
        [FromForm] bool remove,
        CancellationToken cancellationToken
    )
    {
        if (await LoadAsync(name, value, cancellationToken) is not { } used)
            return AttributesModel.Missing(this);

        InputErrors errors = new();
        var rename = remove ? new AttributeRename(Name, Value, []) : AttributeRename.Parse(Name, Value, to ?? "", used, errors);
        var result = await attributes.RenameAsync(this.Actor, rename, used, errors, cancellationToken);
        ModelState.Accept(errors);
        if (result is null)
            return Page();

        var text = Counted(result.Changed, "{0} product was changed.", "{0} products were changed.");
        if (rename.IsMerge(used))
            text = (Value is null ? T("The two attributes became one.") : T("The two values became one.")) + " " + text;

        TempData.Add(
            result.Changed > 0
                ? UndoChangeModel.CreateFlash(this, text, result.At) with
                {
                    UndoUrl = UndoChangeModel.GetAddress(Url, result.At, back: UndoReturn.Attributes),
                }
                : Flash.Warn(T("Nothing was changed."))
        );
        var keepsValues = Value is not null && (!remove || Links.Total > 1);
        return keepsValues ? RedirectToPage(Path, new { name = Name }) : RedirectToPage(AttributesModel.Path);
    }

    internal string? GetListUrl(string value) => Url.Page("/Products/Index", new { attribute = AttributeFilter.Format(Name, value) });

    /// <summary>Returns the attributes of all products; null if none has the name or the value.</summary>
    private async Task<AttributeDirectory?> LoadAsync(string? name, string? value, CancellationToken cancellationToken)
    {
        var used = await db.Products.ReadAttributesAsync(cancellationToken);
        // Model binding turns a blank value into null, which must not select the whole attribute.
        var isAboutValue = Request.Query.ContainsKey(nameof(value));
        if (
            used.Find(name ?? "") is not { } attribute
            || (isAboutValue ? attribute.FindValue(value ?? "") : attribute.Name) is not { } subject
        )
        {
            return null;
        }

        Name = attribute.Name.Text;
        Value = isAboutValue ? subject.Text : null;
        Products = subject.Products;
        var count = attribute.Values.Count;
        Links = PageLinks.Create(Request.Query, ProductFilter.PageSize, count, Counted(count, "{0} value", "{0} values"));
        var order = NameOrder.For(await HttpContext.ReadShopAsync());
        Values = [.. attribute.Values.Values.OrderBy(text => text.Text, order).Skip(Links.RowsBefore).Take(Links.Size)];
        return used;
    }
}
