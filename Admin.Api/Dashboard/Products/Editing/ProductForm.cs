using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

/// <summary>The values of the product form. They have the same validation rules as in the API, but other error messages.</summary>
internal sealed class ProductForm
{
    internal const string AvailabilityField = "availability";

    private readonly FormTexts _texts = new() { Typed = { [ProductField.Title] = "", [ProductField.Image] = "" } };
    private string _currency = ShopIdentity.Default.Currency;
    private Flash? _priceNotice;

    /// <summary>The texts of the fields.</summary>
    internal Dictionary<ContentField, string> Texts => _texts.Typed;

    /// <summary>The saved texts with which the user began.</summary>
    internal Dictionary<ContentField, string> Shown => _texts.Shown;

    internal AttributeInputs Attributes { get; } = new();

    /// <summary>What the user has changed. <see cref="Check"/> sets it.</summary>
    internal FormEdit Edit { get; private set; } = new(ProductContent.Empty, ProductContent.Empty);

    internal string Image => Texts[ProductField.Image];

    /// <summary>The first picture and the gallery, without the placeholder.</summary>
    internal List<string> Pictures =>
        [
            .. GalleryField
                .Split(Texts.GetValueOrDefault(ProductField.Gallery, ""))
                .Prepend(Image.Trim())
                .Where(picture => picture is not ("" or ProductContent.NoPicture)),
        ];

    public string? Likes { get; set; }

    /// <summary>Whether the shop shows the product; null, in a form without this field, keeps it as it is.</summary>
    public bool? Visible { get; set; }

    [FromForm(Name = "visible-was")]
    public bool? WasVisible { get; set; }

    /// <summary>Null unless the user has changed the visibility.</summary>
    internal bool? BecomesHidden => Visible == WasVisible ? null : !Visible;

    /// <summary>New pictures, which are added after the others.</summary>
    public List<IFormFile> Photos { get; set; } = [];

    /// <summary>The image with an uploaded picture that the user has chosen.</summary>
    public string? Existing { get; set; }

    /// <summary>The page of the existing pictures, beginning with 0.</summary>
    public int PicturePage { get; set; }

    /// <summary>Whether the existing pictures are visible without a click.</summary>
    internal bool ShowsPictures { get; set; }
    public long Version { get; set; }

    /// <summary>The page after saving: <c>list</c>, <c>add</c> or <c>stay</c>.</summary>
    public string? Then { get; set; }
    public string? List { get; set; }

    internal static Availability GetAvailability(Dictionary<ContentField, string> texts)
    {
        return new ProductDisplay { SoldOut = IsSet(ProductField.SoldOut), Reserved = IsSet(ProductField.Reserved) }.GetAvailability();

        bool IsSet(FlagField field) => YesNo.Parse(texts.GetValueOrDefault(field, "")) == true;
    }

    /// <summary>Fills the form of a new product.</summary>
    internal void Fill(ProductContent content)
    {
        _texts.Fill(saved: null, content);
        Attributes.Fill(ProductAttributes.Empty, content.Details.Attributes);
    }

    /// <summary>Fills the form with a saved product and the user's unsaved changes.</summary>
    internal void Fill(Product product)
    {
        var typed = Edit.ApplyTo(product.Content);
        _texts.Fill(product.Content, typed);
        Attributes.Fill(product.Content.Details.Attributes, typed.Details.Attributes);
        Visible = !(BecomesHidden ?? product.IsHidden);
        WasVisible = !product.IsHidden;
        Version = product.Version;
    }

    /// <param name="opened">Supplies the texts that the form doesn't send back.</param>
    internal void ReadShown(IFormCollection form, ProductContent opened)
    {
        foreach (var field in ProductField.Content)
            Shown[field] = Read(form, field, "-was", opened) ?? field.Format(opened);
    }

    /// <summary>Reads the submitted texts. A missing field keeps its value; model binding couldn't tell it from an emptied one.</summary>
    internal void ReadTexts(IFormCollection form, ProductContent stored)
    {
        foreach (var field in ProductField.Content)
            Texts[field] = Read(form, field, "", stored) ?? (field is DetailField ? Shown.GetValueOrDefault(field, "") : "");
        Attributes.Read(form, stored.Details.Attributes);
    }

    /// <summary>The page sends one availability, and scripts can send its two flags.</summary>
    private static string? Read(IFormCollection form, ContentField field, string suffix, ProductContent stored)
    {
        if (form[field.Name + suffix].FirstOrDefault() is { } text)
            return text;

        return ProductValue.State.Members.Contains(field) && AvailabilityTexts.Parse(form[AvailabilityField + suffix]) is { } state
            ? field.Format(stored.With(state))
            : null;
    }

    /// <summary>Adds the errors of the fields to <paramref name="state"/>, and returns the change, which is valid if there are none.</summary>
    /// <param name="stored">The content to change; null for a new product.</param>
    internal ProductPatch Check(ModelStateDictionary state, ProductContent? stored, ShopIdentity shop, AttributeDirectory used)
    {
        _currency = shop.Currency;
        var (edit, errors) = _texts.Parse(stored, shop);
        Edit = edit.AddAttributes(Attributes.All, used, errors);
        Attributes.CheckNew(state);
        _priceNotice = FindPriceNotice(stored);
        foreach (var (field, sentences) in errors)
        {
            // A missing picture is an error of the photo, not of the link below it.
            var shownAt = field == ProductField.Image.Name && string.IsNullOrWhiteSpace(Image) ? "photos" : field;
            foreach (var sentence in sentences)
                state.AddModelError(shownAt, sentence);
        }

        return Edit.ApplyTo;
    }

    private Flash? FindPriceNotice(ProductContent? stored)
    {
        var saved = Edit.ApplyTo(Edit.Shown);
        if (stored is not null && Edit.ApplyTo(stored).Details.GetPricing().HasLostSaleOf(stored.Details.GetPricing()))
            return ProductNotes.SaleIsLost([saved.Title]);
        if (saved.Details.FormerPrice == Edit.Typed.Details.FormerPrice)
            return null;

        return Edit.Shown.Details.GetPricing().IsReduced
            ? ProductNotes.SaleHasEnded([saved.Title])
            : Flash.Warn(T("The former price was removed. To start a sale, enter one that is higher than the price."));
    }

    /// <summary>Saves the product. If another one has its SKU, this adds an error to the field and returns null.</summary>
    internal async Task<T?> TrySaveAsync<T>(PageModel page, AdminDbContext db, Func<Task<T>> save)
        where T : class
    {
        try
        {
            return await save();
        }
        catch (SkuInUseException)
        {
            var owner = await db
                .Products.AsNoTracking()
                .WithSkus(Texts[ProductField.Sku].Trim())
                .SingleOrDefaultAsync(page.HttpContext.RequestAborted);
            page.ModelState.AddModelError(
                ProductField.Sku.Name,
                owner is null ? SkuInUseAttribute.Message : SkuField.DescribeUse(owner.ToSnapshot())
            );
            return null;
        }
    }

    /// <summary>Adds what the user should check in the saved product to the next page.</summary>
    internal void AddWarnings(PageModel page)
    {
        if (_priceNotice is not null)
            page.TempData.Add(_priceNotice);
        page.AddPriceGuesses([Texts[ProductField.Price], Texts[ProductField.FormerPrice]], _currency);
        var sign = PriceText.Parse(Texts[ProductField.Price]).Currency;
        if (PriceField.FindCurrencyWarning(ProductField.Price.Label, sign, _currency) is { } warning)
            page.TempData.Add(Flash.WarnAboutCurrency(page, warning));
    }

    /// <summary>Returns the initial likes of a new product, and adds their errors to <paramref name="state"/>.</summary>
    internal ulong CheckLikes(ModelStateDictionary state)
    {
        var likes = LikesField.Parse(Likes, out var fault);
        if (fault is not null)
            state.AddModelError(ProductField.Likes.Name, FieldErrors.ForLikes(fault.Value, ProductField.Likes.Label));
        return likes;
    }
}
