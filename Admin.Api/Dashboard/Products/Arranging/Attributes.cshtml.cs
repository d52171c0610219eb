using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <param name="Choice">Whether the owner has made the attribute a filter; null if she hasn't decided.</param>
internal sealed record AttributeRow(UsedAttribute Attribute, bool? Choice, bool IsFilter)
{
    internal string Name => Attribute.Name.Text;
}

/// <summary>Puts the names of attributes into the owner's order, and chooses those by which visitors can filter.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class AttributesModel(AdminDbContext db, AttributeOperations attributes) : PageModel
{
    internal const string Path = "/Products/Arranging/Attributes";

    internal List<AttributeRow> Rows { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var shop = await HttpContext.ReadShopAsync();
        var used = await db.Products.ReadAttributesAsync(cancellationToken);
        var visible = await db.Products.Where(product => product.HiddenAt == null).ReadAttributesAsync(cancellationToken);
        var order = new AttributeOrder(shop, used);
        Rows =
        [
            .. from attribute in AttributeOperations.Sort(used, shop)
            let name = attribute.Name.Text
            let counts = visible.Find(name)?.Values.Values.Select(value => value.Products) ?? []
            select new AttributeRow(attribute, order.Find(name)?.IsFilter, shop.IsFilter(name, counts)),
        ];
    }

    /// <param name="id">The name of the attribute.</param>
    /// <param name="to">The new position, from 0.</param>
    public async Task<IActionResult> OnPostMoveAsync(string? id, int to, CancellationToken cancellationToken) =>
        await attributes.MoveAsync(this.Actor, id ?? "", to, cancellationToken) is >= 0 and var from
            ? Moving.Return(this, id, up: to < from)
            : Missing(this);

    /// <param name="id">The name of the attribute.</param>
    /// <param name="isFilter">Null for the default.</param>
    public async Task<IActionResult> OnPostFilterAsync(string? id, bool? isFilter, CancellationToken cancellationToken) =>
        await attributes.SetFilterAsync(this.Actor, id ?? "", isFilter, cancellationToken) < 0
            ? Missing(this)
            : RedirectToPage(new { chosen = id });

    internal static RedirectToPageResult Missing(PageModel page) => page.Missing(Path, T("No product has this attribute."));
}
