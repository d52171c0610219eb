using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Reads the pictures of a product. Files list them in one cell, in several columns, or in rows of their own.</summary>
public sealed class PictureCells(ColumnMap map, KnownProducts known)
{
    /// <summary>Far more than a product can have. It bounds the work for one row.</summary>
    public const int MaxRead = 50;

    /// <summary>Returns the pictures of a row after its first one, as the file names them.</summary>
    public static IEnumerable<string> GetFurther(ColumnMap map, ProductRow row)
    {
        var first = Split(map.Format, map.ReadText(row.Cells, ProductField.Image));
        var columns = map.GetColumns(ProductField.Gallery).Select(column => map.Read(row.Cells[column], ProductField.Gallery).Text);
        var others = row.FurtherPictures.Concat(columns.SelectMany(GalleryField.Split)).SelectMany(text => Split(map.Format, text));
        return first.Skip(1).Concat(others).Take(MaxRead);
    }

    public CellValue ReadFirst(CellInput input, ProductSnapshot? stored)
    {
        var first = map.Format.SplitPictures(input.Text)[0].Trim();
        if ((FindPhoto(input.Text, stored) ?? FindPhoto(first, stored)) is { } photo)
            return new CellValue(photo);

        return new CellValue(first) { Warning = FindWarning(first) };
    }

    /// <param name="image">The first picture of the product. Other programs repeat it.</param>
    public CellValue ReadGallery(ProductRow row, string image, ProductSnapshot? stored)
    {
        var written = GetFurther(map, row).Select(picture => FindPhoto(picture, stored) ?? picture);
        var pictures = (map.Format.Kind == FormatKind.Export ? written : written.Except([image])).ToList();
        if (pictures.Count == 0)
            return new CellValue("");

        var kept = pictures.Where(picture => !ProductMembers.Image.Check(picture).Any()).Take(Gallery.MaxCount).ToList();
        var leftOut = T(
            "{0} of the pictures are left out. A product can have {1}, with addresses of up to {2} characters.",
            pictures.Count - kept.Count,
            Gallery.MaxCount + 1,
            ProductMembers.Image.MaxLength
        );
        string[] warnings = [.. kept.Count < pictures.Count ? [leftOut] : kept.Select(FindWarning).OfType<string>().Distinct()];
        return new CellValue(string.Join('\n', kept)) { Warning = warnings.Length == 0 ? null : string.Join(' ', warnings) };
    }

    /// <summary>A site can replace the picture at an address, so an address leads to its copy only for a product that has this copy.</summary>
    private string? FindPhoto(string picture, ProductSnapshot? stored)
    {
        if (!known.Photos.TryGetValue(picture, out var photo) || !ProductDetails.IsWebLink(picture))
            return photo;

        var name = PictureName.FromAddress(photo);
        return stored?.Content.GetPictures().Any(own => PictureName.FromAddress(own) == name) == true ? photo : null;
    }

    private static IEnumerable<string> Split(ImportFormat format, string text)
    {
        for (var count = 0; count < MaxRead && text.Length > 0; count++)
        {
            var parts = format.SplitPictures(text);
            if (parts[0].Trim() is { Length: > 0 } picture)
                yield return picture;

            text = parts.ElementAtOrDefault(1) ?? "";
        }
    }

    private string? FindWarning(string picture)
    {
        if (known.MissingPhotos.Contains(picture))
            return T("The photo {0} is missing, because it was uploaded to another shop. Upload it here too.", Path.GetFileName(picture));

        var warning = ImageField.FindWarning(picture);
        var isFileName = warning is not null && Path.HasExtension(picture) && !picture.Contains('/');
        return isFileName ? warning + " " + T("If it is the name of a photo, upload the photo first.") : warning;
    }
}
