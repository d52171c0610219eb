using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Spreadsheets;
using Admin.Data.Shop;
using Admin.Importing.Fields;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Uploading;

/// <summary>Adds products from photos. Scripts upload and group the photos; without scripts, each photo of the form becomes a product.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
[RequestSizeLimit(MaxFormBytes)]
[RequestFormLimits(MultipartBodyLengthLimit = MaxFormBytes, ValueCountLimit = 10 * MaxPhotos)]
internal sealed class PhotosModel(
    AdminDbContext db,
    PictureUploads pictures,
    ImportOperations imports,
    ShopStore shop,
    UsedAttributes usedAttributes
) : PageModel
{
    private const long MaxFormBytes = 256 * 1024 * 1024;
    internal const int MaxPhotos = 200;

    private bool MayAdd => User.Can(Permissions.AddProducts);

    public IActionResult OnGet() => MayAdd ? Page() : Forbid();

    /// <param name="files">The photos if the browser runs no scripts.</param>
    /// <param name="picture">The names of pictures that are already uploaded.</param>
    /// <param name="title">The names of their files.</param>
    public async Task<IActionResult> OnPostAsync(
        List<IFormFile> files,
        List<string> picture,
        List<string> title,
        bool hidden,
        CancellationToken cancellationToken
    )
    {
        if (!MayAdd)
            return Forbid();

        var products = picture
            .Zip(title)
            .Where(photo => IsPictureName(photo.First))
            .Select(photo => CreateContent(photo.First, photo.Second))
            .ToList();
        if (files.Count + products.Count > MaxPhotos)
        {
            ModelState.AddModelError("files", T("Add up to {0} photos at a time.", MaxPhotos));
            return Page();
        }

        foreach (var file in files)
        {
            try
            {
                await using var stream = file.OpenReadStream();
                products.Add(
                    CreateContent((await pictures.SaveAsync(this.Actor, stream, file.FileName, cancellationToken)).Name, file.FileName)
                );
            }
            catch (PictureException exception)
            {
                var reason = PictureInput.Describe(exception.Fault);
                ModelState.AddModelError("files", file.FileName + ": " + reason);
            }
        }

        if (products.Count == 0)
        {
            if (ModelState.IsValid)
                ModelState.AddModelError("files", T("Choose one or more photos."));
            return Page();
        }

        await AddAsync(products, hidden, cancellationToken);
        // Show the photos that have failed, if any.
        return ModelState.IsValid ? RedirectToPage("/Products/Index") : Page();
    }

    /// <summary>Adds products with uploaded pictures and typed texts for a script, which keeps them on the page if this fails.</summary>
    /// <param name="picture">The name of the first picture of each product.</param>
    /// <param name="others">The names of its other pictures, separated by spaces. Like the lists after the titles, it can be missing.</param>
    /// <param name="attributes">Its typed values by name, as a query string.</param>
    public async Task<IActionResult> OnPostAddAsync(
        List<string> picture,
        List<string?> others,
        List<string?> title,
        List<string?> price,
        List<string?> category,
        List<string?> description,
        List<string?> attributes,
        bool hidden,
        CancellationToken cancellationToken
    )
    {
        if (!MayAdd)
        {
            return Forbid();
        }

        if (Additions.FindEarlier(HttpContext) is { } added)
        {
            return new JsonResult(new { added });
        }

        var galleries = picture.Select((main, index) => $"{main} {others.ElementAtOrDefault(index)}".TrimEnd().Split(' ')).ToList();
        if (picture.Count is 0 or > MaxPhotos || picture.Count != title.Count || !galleries.SelectMany(names => names).All(IsPictureName))
        {
            return BadRequest();
        }

        if (await FindMissingAsync([.. galleries.SelectMany(names => names)], cancellationToken) is [_, ..] missing)
        {
            return new JsonResult(new { missing });
        }

        var currency = (await shop.ReadAsync(cancellationToken)).Currency;
        var used = await usedAttributes.GetAsync(cancellationToken);
        List<ProductContent> products = [];
        List<FieldError> errors = [];
        foreach (var (index, names) in galleries.Index())
        {
            var addresses = names.Distinct().Select(pictures.GetAddress).ToList();
            Dictionary<ContentField, string> texts = new()
            {
                [ProductField.Title] = title[index] ?? "",
                [ProductField.Price] = PriceField.Resolve(price.ElementAtOrDefault(index) ?? "", currency),
                [ProductField.Category] = category.ElementAtOrDefault(index) ?? "",
                [ProductField.Description] = description.ElementAtOrDefault(index) ?? "",
                [ProductField.Image] = addresses[0],
                [ProductField.Gallery] = string.Join('\n', addresses.Skip(1)),
            };
            var input = CheckedContent.Parse(texts, stored: null);
            var edit = new FormEdit(ProductContent.Empty, input.Content).AddAttributes(
                ReadAttributes(attributes.ElementAtOrDefault(index)),
                used,
                input.Errors
            );
            errors.AddRange(input.Errors.Select(field => new FieldError(index, field.Key, string.Join(' ', field.Value))));
            products.Add(edit.Typed);
        }

        // A page that was opened before an upgrade reads only the members of the first error.
        if (errors is [var first, ..])
        {
            return new JsonResult(
                new
                {
                    first.Index,
                    first.Field,
                    first.Error,
                    errors,
                }
            );
        }

        await AddAsync(products, hidden, cancellationToken);
        WarnAboutPrices(price, currency);
        return new JsonResult(new { next = Url.Page("/Products/Index") });
    }

    /// <summary>Stores a photo for a script, which shows it or adds a product with it later.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostUploadAsync(IFormFile? file, CancellationToken cancellationToken)
    {
        if (!MayAdd && !User.Can(Permissions.ChangeProducts))
            return Forbid();
        if (file is null)
            return BadRequest();

        try
        {
            await using var stream = file.OpenReadStream();
            var picture = await pictures.SaveAsync(this.Actor, stream, file.FileName, cancellationToken);
            var image = pictures.GetAddress(picture.Name);
            return new JsonResult(
                new
                {
                    name = picture.Name,
                    image,
                    small = PictureAddress.Find(image, small: true),
                }
            );
        }
        catch (PictureException exception)
        {
            return new JsonResult(
                new
                {
                    error = PictureInput.Describe(exception.Fault),
                    canRetry = exception.Fault is PictureFault.Unavailable or PictureFault.StorageFull,
                }
            );
        }
    }

    private static bool IsPictureName(string name) => PictureName.FromFile(PictureName.LargeFile(name)) is not null;

    private static IEnumerable<TypedAttribute> ReadAttributes(string? query) =>
        from attribute in QueryHelpers.ParseQuery(query)
        from text in attribute.Value
        select new TypedAttribute(AttributeField.Prefix + attribute.Key, attribute.Key, text ?? "");

    /// <summary>A draft can name pictures that were deleted as unused meanwhile.</summary>
    private async Task<List<string>> FindMissingAsync(List<string> names, CancellationToken cancellationToken)
    {
        var stored = db.Pictures.Where(picture => names.Contains(picture.Name)).Select(picture => picture.Name);
        return [.. names.Except(await stored.ToListAsync(cancellationToken))];
    }

    private void WarnAboutPrices(List<string?> prices, string currency)
    {
        this.AddPriceGuesses(prices, currency);
        var warnings = prices.Select(price =>
            PriceField.FindCurrencyWarning(ProductField.Price.Label, PriceText.Parse(price ?? "").Currency, currency)
        );
        if (warnings.FirstOrDefault(warning => warning is not null) is { } first)
            TempData.Add(Flash.WarnAboutCurrency(this, first));
    }

    private async Task AddAsync(List<ProductContent> products, bool hidden, CancellationToken cancellationToken)
    {
        var result = await imports.AddFromPhotosAsync(this.Actor, products, hidden, cancellationToken);
        var text = hidden
            ? Counted(products.Count, "{0} hidden product was added.", "{0} hidden products were added.")
            : Counted(products.Count, "{0} product was added.", "{0} products were added.");
        // Undoing the import deletes the products.
        var canUndo = User.Can(Permissions.ChangeProducts) && User.Can(Permissions.DeleteProducts);
        var flash = UndoChangeModel.CreateFlash(this, text, result.At, canUndo);
        TempData.Add(flash);
        this.MarkAsAdded(Counted(products.Count, "{0} product", "{0} products"), flash.Url!);
    }

    private ProductContent CreateContent(string picture, string file) => new(PhotoTitle.From(file), pictures.GetAddress(picture));

    /// <param name="Index">The position of the product in the request.</param>
    private sealed record FieldError(int Index, string Field, string Error);
}
