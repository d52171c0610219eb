using Admin.Application.Products;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Deals;

/// <summary>Changes the private note of a product, and the date and the price of its reservation or sale.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class NoteModel(AdminDbContext db, PrivateOperations operations, TimeProvider time) : PageModel
{
    private readonly Dictionary<PrivateField, string> _texts = [];

    /// <summary>The query of the list to return to.</summary>
    [BindProperty(SupportsGet = true)]
    public string? List { get; set; }

    /// <summary>Whether to return to the product's form instead.</summary>
    [BindProperty(SupportsGet = true)]
    public bool FromForm { get; set; }

    internal Product Product { get; private set; } = null!;
    internal ShopIdentity Shop { get; private set; } = null!;

    internal IEnumerable<PrivateField> Fields => PrivateField.All.Where(one => one.IsUsedBy(Shop) && one.AppliesTo(Product.Content));

    internal string Back =>
        FromForm
            ? Url.Page("/Products/Editing/Change", new { id = Product.Id, list = List })!
            : Url.List("/Products/Index", List) + $"#p{Product.Id}";

    private ShopCalendar Calendar => ShopCalendar.For(Shop);

    /// <param name="version">The version of the product whose date and price the form proposes.</param>
    /// <param name="entry">The earlier note that the form proposes.</param>
    public async Task<IActionResult> OnGetAsync(int id, long? version, long? entry, CancellationToken cancellationToken)
    {
        if (await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, cancellationToken) is not { } product)
            return this.Missing("/Products/Index", T("A product with ID {0} doesn't exist. Perhaps it was deleted.", id));

        Product = product;
        Shop = await HttpContext.ReadShopAsync();
        var values = new PrivateValues(await db.ReadNoteAsync(id, cancellationToken), product.Deal);
        FormMerge.Show(ViewData, Fill(values));
        var earlier = version is { } number ? await db.FindVersionAsync(id, number, cancellationToken) : null;
        if (earlier is not null && DealOffers.Differs(earlier, product, Shop))
            values = values with { Deal = earlier.Deal };

        var saved = entry is null ? null : await db.PrivateEntries.FindAsync([entry], cancellationToken);
        if (saved is { Note: { } note } && saved.ProductId == id)
            values = values with { Note = note };

        Fill(values);
        return Page();
    }

    /// <param name="state">The availability that the form showed.</param>
    public async Task<IActionResult> OnPostAsync(int id, [FromForm] string? state, CancellationToken cancellationToken)
    {
        Shop = await HttpContext.ReadShopAsync();
        if (await operations.ChangeAsync(this.Actor, id, (product, saved) => Read(product, saved, state), cancellationToken) is null)
            return await ShowDeletedAsync(id, cancellationToken);
        if (!ModelState.IsValid)
            return Page();

        TempData.Add(Flash.Done(T("The product {0} was changed."), Product.Title) with { KeepsDrafts = true });
        AddPriceWarnings();
        return LocalRedirect(Back);
    }

    /// <summary>Also works for a deleted product.</summary>
    public async Task<IActionResult> OnPostClearAsync(int id, CancellationToken cancellationToken)
    {
        await operations.ClearNoteAsync(this.Actor, id, cancellationToken);
        TempData.Add(Flash.Done(T("The note and its earlier texts were deleted.")) with { KeepsDrafts = true });
        return RedirectToPage("/Products/Revisions/History", new { id });
    }

    internal static string? GetAddress(IUrlHelper url, int id, string? list, long? version = null) =>
        url.Page(
            "/Products/Deals/Note",
            new
            {
                id,
                list,
                version,
            }
        );

    internal Field GetInput(PrivateField field)
    {
        var input = new Field(field.Name, field.Label, _texts[field]);
        if (field.IsDate)
            return input with { Type = "date", Help = T("Times in {0}.", Times.GetZoneName(Calendar.Zone)) };
        if (field != PrivateField.Note)
            return input with { Label = $"{field.Label} ({Shop.Currency})", InputMode = "decimal" };

        return input with
        {
            Rows = 4,
            Limit = PrivateValues.NoteRule.MaxLength,
            Help = T(
                "For example, for whom and until when. Only you and your colleagues see this page. If you clear the note, its earlier texts are deleted too."
            ),
        };
    }

    private List<SavedField> Fill(PrivateValues values)
    {
        foreach (var field in Fields)
            _texts[field] = field.Format(values, Calendar, PriceMarks.UserSeparator);
        return [.. Fields.Select(field => SavedField.Paragraphs(field.Name, field.Label, _texts[field]))];
    }

    /// <summary>Returns the saved values if the form has an error or a conflict.</summary>
    private PrivateValues Read(Product product, PrivateValues saved, string? shownState)
    {
        Product = product;
        var inputs = Fill(saved);
        var merge = FormMerge.From(this, inputs);
        var values = saved;
        foreach (var input in inputs)
        {
            var field = Fields.Single(field => field.Name == input.Name);
            _texts[field] = merge.GetText(field.Name, input.Read(Request.Form)) ?? input.Text;
            if (!input.AreSame(_texts[field], input.Text))
                values = Parse(field, values);
        }

        var state = product.Content.Display.GetAvailability();
        if (shownState is not null && shownState != state.GetName())
            ModelState.AddModelError("", T("The product is now “{0}”. Check the values, and save again.", state.GetLabel(Shop)));
        else
            merge.ReportConflicts();
        return ModelState.IsValid ? values : saved;
    }

    private PrivateValues Parse(PrivateField field, PrivateValues values)
    {
        List<string> errors = [];
        var text = field.IsPrice ? PriceField.Resolve(_texts[field], Shop.Currency) : _texts[field];
        var parsed = field.Parse(text, values, Calendar, errors);

        // The user's day can be ahead of the shop's.
        if (field.Read(parsed, Calendar) is DateOnly day && day > Calendar.GetToday(time).AddDays(1))
            errors.Add(T("{0} can’t be in the future.", field.Label));
        errors.ForEach(error => ModelState.AddModelError(field.Name, error));
        return parsed;
    }

    private void AddPriceWarnings()
    {
        foreach (var field in Fields.Where(field => field.IsPrice))
        {
            this.AddPriceGuesses([_texts[field]], Shop.Currency);
            if (PriceField.FindCurrencyWarning(field.Label, PriceText.Parse(_texts[field]).Currency, Shop.Currency) is { } warning)
                TempData.Add(Flash.Warn(warning));
        }
    }

    /// <summary>Keeps the typed values, so that the user can save them after restoring the product.</summary>
    private async Task<IActionResult> ShowDeletedAsync(int id, CancellationToken cancellationToken)
    {
        if (await db.DeletedProducts().SingleOrDefaultAsync(product => product.Id == id, cancellationToken) is not { } deleted)
            return NotFound();

        Product = deleted;
        foreach (var field in Fields)
            _texts[field] = Request.Form[field.Name].ToString();
        ModelState.AddModelError("", T("This product is deleted. Restore it first."));
        return Page();
    }
}
