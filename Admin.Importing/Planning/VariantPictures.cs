using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Languages;

namespace Admin.Importing.Planning;

/// <summary>Collects the pictures in the further rows of each product, in the order that the file states.</summary>
internal sealed class VariantPictures(ColumnMap map)
{
    private readonly Dictionary<string, List<Picture>> _byHandle = [];

    internal void Add(SheetRow variant)
    {
        var handle = variant[map.HandleColumn].Text.Trim();
        if (handle.Length == 0 || map.ReadText(variant, ProductField.Image).Length == 0)
            return;

        var pictures = _byHandle.GetValueOrDefault(handle) ?? (_byHandle[handle] = []);
        if (pictures.Count < PictureCells.MaxRead)
            pictures.Add(Read(variant));
    }

    internal void Complete(ProductRow product)
    {
        if (!_byHandle.TryGetValue(product.Handle, out var further))
            return;

        var own = Read(product.Cells);
        var sorted = further.OrderBy(picture => picture.Position ?? int.MaxValue).ToList();
        var comesLater = own.Cell.IsEmpty ? sorted[0].Position is not null : own.Position > sorted[0].Position;
        if (comesLater)
        {
            product.Replace(sorted[0].Cell);
            sorted =
            [
                .. sorted.Skip(1).Append(own).Where(picture => !picture.Cell.IsEmpty).OrderBy(picture => picture.Position ?? int.MaxValue),
            ];
        }

        product.FurtherPictures = sorted.ConvertAll(picture => map.Read(picture.Cell, ProductField.Image).Text);
    }

    private Picture Read(SheetRow row)
    {
        var position = row[map.Format.PicturePositionColumn];
        return new Picture(map.GetCell(row, ProductField.Image), Numbers.ParsePositive((position.Number ?? position.Text).Trim()));
    }

    private sealed record Picture(Cell Cell, int? Position);
}
