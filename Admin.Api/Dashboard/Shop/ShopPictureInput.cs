using Admin.Api.Dashboard.Products.Editing;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Reads the pictures of settings and text pages from a form.</summary>
internal static class ShopPictureInput
{
    /// <returns>Null if the field has no file, or one that is refused. The field then has an error.</returns>
    internal static async Task<ShopPicture?> TakeShopPictureAsync(this PictureUploads uploads, PageModel page, string field)
    {
        if (page.Request.Form.Files[field] is not { Length: > 0 } file)
            return null;

        try
        {
            await using var stream = file.OpenReadStream();
            var picture = await uploads.SaveAsync(page.Actor, stream, fileName: null, page.HttpContext.RequestAborted);
            return new ShopPicture(picture.Name, picture.Width, picture.Height);
        }
        catch (PictureException exception)
        {
            var isSvg = file.FileName.EndsWith(".svg", StringComparison.OrdinalIgnoreCase);
            page.ModelState.AddModelError(field, isSvg ? T("SVG isn’t supported. Use PNG.") : PictureInput.Describe(exception.Fault));
            return null;
        }
    }

    internal static Task<ShopPicture?> FindShopPictureAsync(this AdminDbContext db, string name, CancellationToken cancellationToken) =>
        db
            .Pictures.Where(picture => picture.Name == name)
            .Select(picture => new ShopPicture(picture.Name, picture.Width, picture.Height))
            .SingleOrDefaultAsync(cancellationToken);
}
