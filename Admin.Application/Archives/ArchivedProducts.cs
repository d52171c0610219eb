using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <param name="Id">The ID in the first shop.</param>
/// <param name="Revision">See <see cref="RevisionField"/>.</param>
internal sealed record ArchivedProduct(int Id, string Revision, ProductContent Content, bool IsHidden, ulong Likes)
{
    internal PrivateValues Private { get; init; } = PrivateValues.None;

    /// <summary>Names the product among those of all shops. The mark of a revision comes from the time at which the product was created.</summary>
    internal string Handle => string.Create(CultureInfo.InvariantCulture, $"productplatform:{Id}:{Revision.Split('-')[^1]}");
}

/// <summary>Writes and reads <c>products.csv</c>. Unlike the import of a spreadsheet, reading guesses nothing and leaves out nothing.</summary>
internal static class ArchivedProducts
{
    private static readonly ProductField[] Required = [ProductField.Id, ProductField.Title, ProductField.Image, ProductField.Revision];

    internal static Task WriteAsync(
        Stream file,
        ExportColumns columns,
        IAsyncEnumerable<ProductSnapshot> products,
        CancellationToken cancellationToken
    ) => Csv.WriteAsync(file, columns.GetHeadings(), products.Select(columns.GetTexts), cancellationToken);

    /// <summary>Returns the products in the order of the rows. Columns that this release doesn't know are ignored.</summary>
    /// <exception cref="ArchiveException">The file has an invalid value, or too many products.</exception>
    internal static List<ArchivedProduct> Read(byte[] file, ShopCalendar calendar, CancellationToken cancellationToken)
    {
        try
        {
            return Read(new TextFile(new DecodedText(file, Encoding.UTF8), cancellationToken), calendar);
        }
        catch (SpreadsheetException exception)
        {
            throw Invalid(exception.Message, exception);
        }
    }

    private static List<ArchivedProduct> Read(TextFile file, ShopCalendar calendar)
    {
        if (file.Decoded.InvalidLine is { } line)
            throw Invalid(T("Line {0}: {1}", line, T("The text is not UTF-8.")));

        var rows = file.Sheets[0].Rows;
        var headings = rows.FirstOrDefault()?.Cells ?? [];
        var columns = ProductField.All.ToDictionary(field => field, field => Array.Find(headings, cell => cell.Text == field.Name)?.Column);
        if (Array.Find(Required, field => columns[field] is null) is { } missing)
            throw Invalid(T("The column “{0}” is missing.", missing.Name));

        var attributes = headings.ToDictionary(cell => cell.Column, cell => AttributeField.FromName(Csv.Unescape(cell.Text)));
        var privateColumns = PrivateField.All.ToDictionary(
            field => field,
            field => Array.Find(headings, cell => cell.Text == field.Name)?.Column
        );
        OrderedDictionary<int, ArchivedProduct> products = [];
        foreach (var row in rows.Skip(1))
        {
            if (products.Count == ArchiveFormat.MaxProducts)
                throw new ArchiveException(T("The ZIP has more than {0} products.", Numbers.Format(ArchiveFormat.MaxProducts)));

            List<string> errors = [];
            var product = ReadRow(field => Csv.Unescape(row[columns[field]].Text), ReadAttributes(row, attributes, errors), errors);
            foreach (var (field, column) in privateColumns.Where(pair => pair.Key.AppliesTo(product.Content)))
                product = product with { Private = field.Parse(Csv.Unescape(row[column].Text), product.Private, calendar, errors) };
            if (product.Id == 0 || product.Revision == "" || !products.TryAdd(product.Id, product))
                errors.Add(T("Each product needs a revision and an ID of its own."));
            if (errors is [var error, ..])
                throw Invalid(T("Line {0}: {1}", row.Number, error));
        }

        return [.. products.Values];
    }

    /// <param name="fields">By their columns; null for a column that is no attribute.</param>
    private static ProductAttributes ReadAttributes(SheetRow row, Dictionary<int, AttributeField?> fields, List<string> errors)
    {
        var attributes = ProductAttributes.From(
            from cell in row.Cells
            let field = fields.GetValueOrDefault(cell.Column)
            where field is not null
            select new ProductAttribute(field.Attribute, AttributeTexts.SplitCell(Csv.Unescape(cell.Text)))
        );
        if (AttributeRules.Check(attributes) is { } fault)
        {
            var name = attributes.FirstOrDefault(attribute => AttributeRules.Check(attribute) is not null)?.Name;
            errors.Add(
                T("{0}: {1}", name is null ? T("Attributes") : AttributeField.Prefix + Excerpt.From(name), AttributeField.Describe(fault))
            );
        }

        return attributes;
    }

    private static ArchivedProduct ReadRow(Func<ProductField, string> read, ProductAttributes attributes, List<string> errors)
    {
        // A product of the Python services can lack a title or a picture.
        var content = ProductMembers.Attributes.Write(ProductContent.Empty, attributes);
        foreach (var field in ProductField.Content)
        {
            if (read(field) is var text && TextRule.Clean(text) is not null)
                content = field.Parse(text, content, field.Name, errors);
        }

        var isVisible = YesNo.Parse(read(ProductField.Visible));
        if (isVisible is null)
        {
            errors.Add(
                T("{0}: “{1}” is not understood. Write yes or no.", ProductField.Visible.Name, Excerpt.From(read(ProductField.Visible)))
            );
        }

        return new ArchivedProduct(
            Numbers.ParsePositive(read(ProductField.Id)) ?? 0,
            read(ProductField.Revision),
            content,
            IsHidden: isVisible != true,
            LikesField.Parse(read(ProductField.Likes), out _)
        );
    }

    private static ArchiveException Invalid(string reason, Exception? cause = null) =>
        ArchiveException.Invalid(ArchiveFormat.ProductsFile, reason, cause);
}
