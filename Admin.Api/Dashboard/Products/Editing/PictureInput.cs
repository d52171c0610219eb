using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

/// <summary>Stores the pictures that users upload with the pages of products.</summary>
internal static class PictureInput
{
    /// <summary>The formats for the file dialog. Some systems don't know the media type of HEIC.</summary>
    internal const string Formats = "image/jpeg,image/heic,.heic,.heif,image/png,image/webp,image/gif,image/avif";

    internal const long MaxFormBytes = PictureLimits.MaxRequestBytes;

    /// <summary>Sets the image of the form to the chosen picture, and adds the uploaded ones. Otherwise, it remains the typed link.</summary>
    internal static async Task TakePictureAsync(this PictureUploads uploads, PageModel page, ProductForm form)
    {
        if (!string.IsNullOrEmpty(form.Existing))
        {
            await uploads.KeepAsync(page.Actor, form.Existing, page.HttpContext.RequestAborted);
            form.Texts[ProductField.Image] = form.Existing;
        }

        if (form.Photos.Exists(photo => photo.Length > 0))
            await uploads.AddPhotosAsync(page, form);
    }

    /// <summary>Adds the photos that a browser without scripts sends with the form.</summary>
    private static async Task AddPhotosAsync(this PictureUploads uploads, PageModel page, ProductForm form)
    {
        var pictures = form.Pictures;
        foreach (var photo in form.Photos)
        {
            try
            {
                if (pictures.Count > Gallery.MaxCount)
                {
                    page.ModelState.AddModelError(
                        "photos",
                        T("{0}: {1}", photo.FileName, T("A product can have up to {0} pictures.", Gallery.MaxCount + 1))
                    );
                    continue;
                }

                await using var stream = photo.OpenReadStream();
                var stored = await uploads.SaveAsync(page.Actor, stream, photo.FileName, page.HttpContext.RequestAborted);
                pictures = [.. pictures.Union([uploads.GetAddress(stored.Name)])];
            }
            catch (PictureException exception)
            {
                page.ModelState.AddModelError("photos", T("{0}: {1}", photo.FileName, Describe(exception.Fault)));
            }
        }

        form.Texts[ProductField.Image] = pictures.FirstOrDefault(form.Image);
        form.Texts[ProductField.Gallery] = string.Join('\n', pictures.Skip(1));
    }

    internal static string Describe(PictureFault fault) =>
        fault switch
        {
            PictureFault.NotAPicture => T("This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF."),
            PictureFault.TooManyBytes => T("This picture is larger than 25 MB. Make it smaller first."),
            PictureFault.TooManyPixels => T("This picture has more than 50 megapixels. Save it as a JPEG or make it smaller."),
            PictureFault.SideTooLong => T("This picture is too wide or too tall. Make it smaller first."),
            PictureFault.TooManyJpegBytes => T("This picture is larger than 64 MB. Make it smaller first."),
            PictureFault.TooManyJpegPixels => T("This picture has more than 200 megapixels. Make it smaller first."),
            PictureFault.LargeProgressiveJpeg => T(
                "This picture is too large for a progressive JPEG. Save it without that option or make it smaller."
            ),
            PictureFault.Unsupported => T("This variant of the format isn’t supported. Save the picture as an ordinary JPEG."),
            PictureFault.TooSlow => T("Reading this picture took too long. Make it smaller first."),
            PictureFault.Damaged => T("This picture is damaged. Try another copy."),
            PictureFault.StorageFull => T("There is no room for pictures. Tell your administrator."),
            _ => T("The picture can’t be saved right now. Try again in a minute."),
        };
}
