using Admin.Api.Fields;
using Admin.Api.Importing.Formats;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

/// <summary>Decides whether the IDs of a file mean products here. The IDs of another program or shop can equal ours by chance.</summary>
/// <param name="Warning">What the user should check, if the products with these IDs don't resemble the rows.</param>
internal sealed record IdCheck(bool AreOwn, string? Warning)
{
    private static readonly ContentField[] Proof = [ProductField.Title, ProductField.Sku];

    /// <summary>Different products can share a picture or a description, so these count only if a person checks the result.</summary>
    private static readonly ContentField[] Evidence = [.. Proof, ProductField.Image, ProductField.Description];

    internal static IdCheck From(ProductTable table, KnownProducts known)
    {
        var map = table.Map;
        if (map.Ids == IdOrigin.Foreign)
            return new IdCheck(false, null);

        var rows = table.Products.Where(row => row.Id is not null).Select(row => (row.Cells, Product: known.FindById(row.Id))).ToList();
        var fields = table.Settings.HasPreview ? Evidence : Proof;
        var agreeing = rows.Count(row => row.Product is { } product && fields.Any(field => Agrees(field, row.Cells, product)));
        var areConfirmed = agreeing > 0 && 2 * agreeing >= rows.Count;
        var isDoubtful = !areConfirmed && table.HasTitles && rows.Count(row => row.Product is not null) > 2 * agreeing;
        if (map.Ids == IdOrigin.Own)
        {
            var warning = T(
                "The products with these IDs have other titles. If the file is from another shop, don’t use its column of IDs."
            );
            return new IdCheck(true, isDoubtful ? warning : null);
        }

        var hint = T(
            "The IDs aren’t used, because the products with these IDs have other titles. To change them, choose the column of IDs."
        );
        return new IdCheck(areConfirmed, isDoubtful ? hint : null);

        // Many products share the placeholder for a picture.
        bool Agrees(ContentField field, SheetRow row, Product product) =>
            field.Format(product.Content) is { Length: > 0 } stored
            && stored != ProductContent.NoPicture
            && map.Format.Repeats(map.GetCell(row, field).Text, stored);
    }
}
