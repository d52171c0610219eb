using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Decides whether the IDs of a file mean products here. The IDs of another program or shop can equal ours by chance.</summary>
/// <param name="Warning">What the user should check, if the products with these IDs don't resemble the rows.</param>
internal sealed record IdCheck(bool AreOwn, string? Warning = null)
{
    /// <summary>Comparing all products with one title would take quadratic time.</summary>
    private const int MaxNamesakes = 100;

    private static readonly ContentField[] Proof = [ProductField.Title, ProductField.Sku];

    /// <summary>A short description, such as "Oil on canvas", fits many products.</summary>
    private const int MinDescriptionLength = 50;

    /// <summary>Different products can share these, so they count only if no other row has the same value.</summary>
    private static readonly ContentField[] Evidence = [ProductField.Image, ProductField.Description];

    /// <summary>Is asked unless each row confirms its ID. Two shops can have begun with the same products.</summary>
    internal Question? Question { get; private init; }

    internal static IdCheck From(ProductTable table, KnownProducts known)
    {
        var map = table.Map;
        if (map.Ids == IdOrigin.Foreign)
            return new IdCheck(false);

        var rows = table.Products.Where(row => row.Id is not null).ToList();
        // A revision proves that its row is from this shop. An unknown ID beside such a row is that of a deleted product.
        if (rows.RemoveAll(row => known.FindExportedVersion(row) is not null) > 0)
        {
            rows.RemoveAll(row => known.FindById(row.Id) is null);
            var isClear = !table.HasTitles || map.AreIdsConfirmed;
            return isClear ? new IdCheck(true) : CheckEachRow(map, rows, FindUnconfirmed(table, rows, known), known);
        }

        var unconfirmed = FindUnconfirmed(table, rows, known);
        var agreeing = rows.Count - unconfirmed.Count;
        var existing = rows.Count(row => known.FindById(row.Id) is not null);
        if (map.Ids == IdOrigin.Unknown && (agreeing == 0 || 2 * agreeing < rows.Count))
        {
            var hint = T(
                "The IDs aren’t used, because the products with these IDs have other titles. To change them, choose the column of IDs."
            );
            return new IdCheck(false, table.HasTitles && existing > 2 * agreeing ? hint : null);
        }

        if (!table.HasTitles || map.AreIdsConfirmed)
            return new IdCheck(true);

        return existing == 0 && rows.Count > 0 ? new IdCheck(map.Ids == IdOrigin.Chosen) : CheckEachRow(map, rows, unconfirmed, known);
    }

    private static IdCheck CheckEachRow(ColumnMap map, List<ProductRow> rows, List<ProductRow> unconfirmed, KnownProducts known)
    {
        // Two shops can have the same title, such as "Untitled", under the same ID.
        List<ProductRow> doubtful =
        [
            .. unconfirmed.Union(rows.Where(row => known.FindById(row.Id) is { } product && !HasSkuOrPicture(row, product))),
        ];
        if (doubtful.Count == 0)
            return new IdCheck(true);

        // After a move, some products have their old IDs by chance, and the others are here under new ones.
        var areMoved = doubtful.TrueForAll(row =>
            known.FindByTitle(map.ReadText(row.Cells, ProductField.Title)).Take(MaxNamesakes).Any(product => HasSkuOrPicture(row, product))
        );
        return areMoved && map.Ids != IdOrigin.Chosen ? new IdCheck(false) : new IdCheck(true) { Question = Ask(map, doubtful[0], known) };

        bool HasSkuOrPicture(ProductRow row, ProductSnapshot product)
        {
            var picture = map.ReadText(row.Cells, ProductField.Image);
            return picture.Length == 0
                || (product.Content.Details.Sku is not null && product.Content.Details.Sku == row.Sku.Text)
                || map.Format.Repeats(map.GetCell(row.Cells, ProductField.Image).Text, product.Content.Image)
                || known.Photos.GetValueOrDefault(picture) == product.Content.Image;
        }
    }

    private static Question Ask(ColumnMap map, ProductRow row, KnownProducts known)
    {
        var title = map.ReadText(row.Cells, ProductField.Title);
        var doubt = known.FindById(row.Id) switch
        {
            null => T("Line {0} is “{1}”, but no product here has its ID.", row.Number, Excerpt.From(title)),
            var product when product.Content.Title == title => T(
                "Line {0} is “{1}”, which has another picture here.",
                row.Number,
                Excerpt.From(title)
            ),
            var product => T(
                "Line {0} is “{1}”, but its ID belongs to “{2}” here.",
                row.Number,
                Excerpt.From(title),
                product.Content.Title
            ),
        };
        return new Question(
            $"{doubt} {T("Is the file from this shop?")}",
            [
                new Answer(T("Yes, change the products with these IDs"), ImportChoices.IdsName, ImportChoices.Own),
                new Answer(T("No, add its products"), ImportChoices.IdsName, ImportChoices.Foreign),
            ]
        );
    }

    private static List<ProductRow> FindUnconfirmed(ProductTable table, List<ProductRow> rows, KnownProducts known)
    {
        var map = table.Map;
        var evidence = Evidence.Select(field => (Field: field, Rows: rows.ToLookup(row => Read(row, field)))).ToList();
        return rows.FindAll(row =>
            known.FindById(row.Id) is not { } product
            || !(
                Proof.Any(field => Agrees(row, field, product))
                || evidence.Exists(other => Agrees(row, other.Field, product) && other.Rows[Read(row, other.Field)].Count() == 1)
            )
        );

        string Read(ProductRow row, ContentField field) => map.GetCell(row.Cells, field).Text;

        // Many products share the placeholder for a picture.
        bool Agrees(ProductRow row, ContentField field, ProductSnapshot product) =>
            field.Format(product.Content) is { Length: > 0 } stored
            && stored != ProductContent.NoPicture
            && (field != ProductField.Description || stored.Length >= MinDescriptionLength)
            && map.Format.Repeats(Read(row, field), stored);
    }
}
