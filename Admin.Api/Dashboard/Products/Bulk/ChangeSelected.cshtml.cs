using Admin.Application.Products.Bulk;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>Changes prices, titles, pictures, categories and attributes of the selected products, or of all that match the filter, after a preview.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class ChangeSelectedModel(AdminDbContext db, BulkOperations bulk, ShopStore shop, UsedAttributes attributes)
    : BulkPage(db, bulk)
{
    internal string Currency { get; private set; } = "";
    internal int Total { get; private set; }

    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="step"><c>preview</c> or <c>apply</c>; missing in the request from the list.</param>
    /// <param name="seen">The <see cref="SeenPlan"/>.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromForm] string? step,
        [FromForm] string? seen,
        CancellationToken cancellationToken
    )
    {
        Selection = selection;
        Currency = (await shop.ReadAsync(cancellationToken)).Currency;
        Change = ReadChange(Request.Form, await attributes.GetAsync(cancellationToken));
        if (step is not null && Change.IsEmpty && ModelState.IsValid)
            ModelState.AddModelError("", T("Fill in what you want to change."));
        ModelState.Accept(Change.Check());
        if (step == "apply" && ModelState.IsValid && await TrySaveAsync(seen, cancellationToken))
            return LocalRedirect(Back);

        var products = await ReadSelectedAsync(cancellationToken);
        Total = products.Count;
        if (Total == 0)
        {
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to change first.")));
            return LocalRedirect(Back);
        }

        if (step is not null && ModelState.IsValid)
            Plan = BulkPlan.Create(products, Change);
        return Page();
    }

    protected override string DescribeResult(int count) => Counted(count, "{0} product was changed.", "{0} products were changed.");

    private BulkChange ReadChange(IFormCollection form, AttributeDirectory used)
    {
        InputErrors errors = new();
        var typed = new TypedPriceChange(
            Text("priceBy"),
            form["priceDirection"] == "lower",
            form["priceUnit"] == "amount",
            Text("rounding")
        );
        var price = PriceChange.Parse(typed, Currency, errors);
        ModelState.Accept(errors);
        var action = Text("attributeAction") switch
        {
            "add" => AttributeAction.Add,
            "remove" => AttributeAction.Remove,
            _ => AttributeAction.Set,
        };
        return new(Text("find"), Text("replace"), Text("prefix"), Text("suffix"), Text("image"))
        {
            Price = price,
            Attribute = AttributeChange.Parse(action, Text(AttributeChange.NameField), Text(AttributeChange.ValuesField), used),
            Category = Text("category").Trim(),
            RemovesCategory = form["uncategorize"].Contains("true"),
            IsSale = form["sale"].Contains("true"),
            IncludesReduced = form["reduced"].Contains("true"),
            AllowsFree = form["free"].Contains("true"),
        };

        string Text(string name) => form[name].ToString();
    }
}
