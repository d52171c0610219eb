using Admin.Api.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

/// <summary>The values of the product form. They have the same validation rules as in the API, but other error messages.</summary>
internal sealed class ProductForm
{
    private string? _currencyWarning;

    /// <summary>The texts of the fields.</summary>
    internal Dictionary<ContentField, string> Texts { get; } = new() { [ProductField.Title] = "", [ProductField.Image] = "" };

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

    /// <summary>A new picture, which replaces the image. Only the forms of earlier versions send it.</summary>
    public IFormFile? File { get; set; }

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

    internal bool IsSet(FlagField field) => YesNo.Parse(Texts.GetValueOrDefault(field, "")) == true;

    internal void Fill(ProductContent content)
    {
        foreach (var field in ProductField.Content)
            Texts[field] = field.Format(content);
    }

    /// <summary>Reads the submitted texts. A missing field keeps its value; model binding couldn't tell it from an emptied one.</summary>
    internal void ReadTexts(IFormCollection form, ProductContent stored)
    {
        foreach (var field in ProductField.Content)
        {
            var text = form[field.Name].FirstOrDefault();
            // A field with one line loses the line breaks of a value that a program has stored.
            var isKept =
                text is null || (field is not (DescriptionField or GalleryField) && FieldErrors.IsSame(text, field.Format(stored)));
            Texts[field] = field is DetailField && isKept ? field.Format(stored) : text ?? "";
        }
    }

    /// <summary>Adds the errors of the fields to <paramref name="state"/>, and returns the change, which is valid if there are none.</summary>
    /// <param name="stored">The content to change; null for a new product.</param>
    /// <param name="shop">Its currency decides a price with two meanings, and its country completes a phone number.</param>
    internal ProductPatch Check(ModelStateDictionary state, ProductContent? stored, ShopIdentity shop)
    {
        var price = Texts[ProductField.Price];
        _currencyWarning = PriceField.FindCurrencyWarning(ProductField.Price.Label, PriceText.Parse(price).Currency, shop.Currency);
        var texts = Texts.ToDictionary(
            text => text.Key,
            text => text.Key is AmountField ? PriceField.Resolve(text.Value, shop.Currency) : text.Value
        );
        if (texts[ProductField.Link] != stored?.Details.Link)
            texts[ProductField.Link] = TypedLinks.Complete(texts[ProductField.Link], shop.Country);
        var (content, errors) = CheckedContent.Parse(texts, stored);
        foreach (var (field, sentences) in errors)
        {
            // A missing picture is an error of the photo, not of the link below it.
            var shownAt = field == ProductField.Image.Name && string.IsNullOrWhiteSpace(Image) ? "file" : field;
            foreach (var sentence in sentences)
                state.AddModelError(shownAt, sentence);
        }

        return ContentField.CreatePatch([.. Texts.Keys], content);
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
            page.ModelState.AddModelError(ProductField.Sku.Name, owner is null ? SkuInUseAttribute.Message : SkuField.DescribeUse(owner));
            return null;
        }
    }

    /// <summary>Adds what the user should check in the saved product to the next page.</summary>
    internal void AddWarnings(PageModel page)
    {
        if (_currencyWarning is not null)
            page.TempData.Add(Flash.WarnAboutCurrency(page, _currencyWarning));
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
