using Admin.Api.Dashboard.Likes;
using Admin.Api.Dashboard.Products.Deals;
using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;
using Admin.Data.Insights;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

/// <summary>Shows and changes a product. If another user has changed the same field, the form shows both values and the user chooses.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class ChangeModel(
    AdminDbContext db,
    ProductOperations products,
    PictureUploads pictures,
    LikesOverTime likes,
    ShopLookup shop,
    UsedAttributes attributes,
    IOptions<StorefrontOptions> storefront,
    TimeProvider time
) : PageModel
{
    private const int ChartDays = 30;

    [BindProperty(Name = "")]
    public ProductForm Form { get; set; } = new();

    internal Product Product { get; private set; } = null!;

    internal string? Note { get; private set; }

    internal bool MayChange => User.Can(Permissions.ChangeProducts);

    internal bool HasConflict { get; private set; }

    /// <summary>The changes that cause the conflict, newest first.</summary>
    internal IReadOnlyList<ProductRevision> ConflictingChanges { get; private set; } = [];

    /// <summary>The names of the fields with a conflict; null unless the user has also changed others.</summary>
    internal string? Disputed { get; private set; }

    /// <summary>What the user wanted to save, in case of a conflict.</summary>
    internal ProductContent OwnContent { get; private set; } = ProductContent.Empty;
    internal BarChart Chart { get; private set; } = null!;

    /// <summary>The sums of the days that the chart shows.</summary>
    internal Figures Recent { get; private set; }

    internal ShopPresence Shop { get; private set; } = null!;

    internal string? OnSite => storefront.Value.Find(Product.Id);

    public async Task<IActionResult> OnGetAsync(int id, string? list, CancellationToken cancellationToken)
    {
        if (await LoadAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;

        Form = new ProductForm { List = list };
        Form.Fill(Product);
        return Page();
    }

    public async Task<IActionResult> OnPostAsync(int id, CancellationToken cancellationToken)
    {
        if (!MayChange)
            return Forbid();
        if (await LoadAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;
        await ReadFormAsync();
        var patch = Form.Check(
            ModelState,
            Product.Content,
            await HttpContext.ReadShopAsync(),
            await attributes.GetAsync(cancellationToken)
        );
        if (!ModelState.IsValid)
            return Page();

        // A form without the values that it showed would overwrite later changes unnoticed.
        var knowsShown = Request.Form.ContainsKey("title-was") || Form.Version == Product.Version;
        var editing = new ProductEditing(patch, Form.BecomesHidden, current =>
            knowsShown
            && Form.Edit.FindConflicts(current.Content).Count == 0
            && AttributeRules.Check(patch(current.Content).Details.Attributes) is null
        )
        {
            SkipsUnchanged = true,
        };
        var change = await Form.TrySaveAsync(this, db, () => products.UpdateAsync(this.Actor, id, editing, cancellationToken));
        if (change is null)
            return Page();
        if (change.Outcome == ProductChangeOutcome.NotFound)
            return Gone(id);
        if (change.Outcome == ProductChangeOutcome.Stale)
            return await ShowConflictAsync(change.Product!, cancellationToken);

        var address = Url.Page("/Products/Editing/Change", new { id, list = Form.List })!;
        TempData.Add(await DescribeAsync(change.Product!, address));
        Form.AddWarnings(this);
        return this.AfterSave(Form.Then, address, Url.List("/Products/Index", Form.List));
    }

    /// <summary>Shows another page of the existing pictures, with the values that the user has typed.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostPicturesAsync(int id, CancellationToken cancellationToken)
    {
        if (!MayChange)
            return Forbid();
        if (await LoadAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;

        await ReadFormAsync();
        Form.ShowsPictures = true;
        return Page();
    }

    /// <summary>Returns the message after saving.</summary>
    private async Task<Flash> DescribeAsync(Product saved, string address)
    {
        if (saved.Version == Product.Version)
            return Flash.Done(T("The product {0} is unchanged."), saved.Title, address);

        var stays = Form.Then == "stay";
        var undo = UndoChangeModel.GetAddress(Url, saved.UpdatedAt, stays ? Form.List : Form.List ?? "?", product: stays ? saved.Id : null);
        var message =
            Product.IsHidden == saved.IsHidden ? T("The product {0} was changed.")
            : saved.IsHidden ? T("The product {0} is now hidden in the shop.")
            : T("The product {0} is now visible in the shop.");
        var settings = await HttpContext.ReadShopAsync();
        message += DealTexts.DescribeLostSales(Product.SoldOut && !saved.SoldOut ? 1 : 0, settings);
        var flash = Flash.Done(message, saved.Title, address, undo);
        if (saved.Content.Display.GetAvailability() != Product.Content.Display.GetAvailability())
            return await this.OfferNoteAsync(db, flash, saved.Id, Form.List);

        var keepsSale = settings.SinglePieces && saved.SoldOut && saved.Price != Product.Price && saved.Price != saved.DealPrice;
        return keepsSale
            ? flash with
            {
                Text = $"{message} {T("The price of its sale stays as it is.")}",
                Next = new FlashLink(T("Change the sale"), NoteModel.GetAddress(Url, saved.Id, Form.List)),
            }
            : flash;
    }

    private async Task<IActionResult?> LoadAsync(int id, CancellationToken cancellationToken)
    {
        if (await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id, cancellationToken) is not { } product)
        {
            return await db.ProductHistory.AnyAsync(entry => entry.ProductId == id, cancellationToken)
                ? Gone(id)
                : this.Missing("/Products/Index", T("A product with ID {0} doesn't exist. Perhaps it was deleted.", id));
        }

        Product = product;
        Note = await db.ReadNoteAsync(id, cancellationToken);
        Shop = await shop.FindAsync(product, cancellationToken);
        Chart = await likes.ChartAsync(ChartDays, id, HttpContext.Zone(), cancellationToken);
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        var recent = DayRange.EndingToday(calendar.GetToday(time), ChartDays);
        var days = await new VisitReport(db, calendar, product: id).ByDayAsync(recent, cancellationToken);
        Recent = Figures.Sum(days.Values);
        return null;
    }

    /// <summary>Redirects to the history of a deleted product, which can restore it.</summary>
    private RedirectToPageResult Gone(int id)
    {
        TempData.Add(Flash.Warn(T("This product was deleted. Its history is kept, and it can be restored.")));
        return RedirectToPage("/Products/Revisions/History", new { id });
    }

    private async Task ReadFormAsync()
    {
        Form.WasVisible ??= !Product.IsHidden;
        Form.Visible ??= Form.WasVisible;
        Form.ReadShown(Request.Form, Product.Content);
        Form.ReadTexts(Request.Form, Product.Content);
        var withdrawn = Array.ConvertAll(Request.Form["without"].ToString().Split(','), Uri.UnescapeDataString);
        foreach (var field in ProductField.Content.Where(field => withdrawn.Contains(field.Name)))
            Form.Texts[field] = Form.Shown[field];
        foreach (var field in withdrawn.Select(AttributeField.FromName).OfType<AttributeField>())
            Form.Attributes.Withdraw(field.Attribute);
        await pictures.TakePictureAsync(this, Form);
    }

    private async Task<IActionResult> ShowConflictAsync(Product current, CancellationToken cancellationToken)
    {
        Product = current;
        HasConflict = true;
        OwnContent = Form.Edit.ApplyTo(current.Content);
        var conflicts = Form.Edit.FindConflicts(current.Content);
        ConflictingChanges = await LastChanges.FindAsync(db, current.Id, conflicts, cancellationToken);
        var disputed = FormEdit.AddRelated([.. conflicts]);
        if (disputed.Length > 0 && ProductValue.FindChanged(current.Content, OwnContent).Except(disputed).Any())
            Disputed = string.Join(',', disputed.SelectMany(value => value.Members).Select(field => Uri.EscapeDataString(field.Name)));

        // Saving again overwrites only the values that the page shows, not later ones.
        Form.Fill(current);
        ModelState.Clear();
        Response.StatusCode = StatusCodes.Status409Conflict;
        return Page();
    }
}
