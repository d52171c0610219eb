using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>A row with a product, and the values by which it finds the stored one.</summary>
public sealed class ProductRow
{
    /// <param name="row">Only the cells that the import uses, so that ignored columns need no memory.</param>
    public ProductRow(SheetRow row, ColumnMap map)
    {
        Cells = row;
        Id = Numbers.ParsePositive(ProductField.Id.Read(row[map.IdColumn]).Trim());
        Handle = row[map.HandleColumn].Text.Trim();
        Revision = map.GetCell(row, ProductField.Revision).Text;
        Prices = map.Prices.Read(row);
        var sku = map.Read(map.HasSkus ? map.GetCell(row, ProductField.Sku) : Cell.Empty, ProductField.Sku);
        WrittenSku = sku.Text;
        Sku = SkuCells.Read(sku);
        Stock = map.Stock.Read(row);
    }

    public SheetRow Cells { get; private set; }

    public int Number => Cells.Number;

    /// <summary>Why the values of the row don't fit the columns.</summary>
    public string? Error { get; init; }

    /// <summary>The ID, which can be that of another program.</summary>
    public int? Id { get; }

    /// <summary>The name by which the other program knows the product; empty if it has none.</summary>
    public string Handle { get; }

    /// <summary>See <see cref="RevisionField"/>.</summary>
    public string Revision { get; }

    /// <summary>The prices, which can be those of a variant.</summary>
    public RowPrices Prices { get; set; }

    /// <summary>Whether the product can be bought, which can depend on its variants.</summary>
    public Stock Stock { get; set; }

    /// <summary>The product's own SKU; empty if the row has none, or only that of a variant.</summary>
    public CellValue Sku { get; set; }

    /// <summary>The text of the SKU's cell, even if it is damaged.</summary>
    public string WrittenSku { get; }

    /// <summary>The SKU of the first variant, which the product got if it had only this variant in an earlier import.</summary>
    public string VariantSku { get; set; } = "";

    /// <summary>Whether the SKU can be that of a variant. It then neither replaces a stored SKU nor tells products apart.</summary>
    public bool HasWeakSku { get; set; }

    /// <summary>The cells of pictures in the other rows of the product.</summary>
    public IReadOnlyList<string> FurtherPictures { get; set; } = [];

    /// <summary>The cells of attributes in the other rows of the product.</summary>
    public IReadOnlyList<Cell> FurtherAttributes { get; set; } = [];

    /// <summary>The SKU for a product that has none; empty if the handle can't be one.</summary>
    public string HandleAsSku => Handle.Length <= ProductDetails.MaxSkuLength ? Handle : "";

    /// <summary>Takes over the value of a column from another row of the product.</summary>
    public void Replace(Cell cell) =>
        Cells = Cells with { Cells = [.. Cells.Cells.Where(own => own.Column != cell.Column).Append(cell).OrderBy(own => own.Column)] };
}
