using System.Buffers.Text;
using System.Security.Cryptography;
using Admin.Api.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>A product before and after the change. A product with errors is not changed.</summary>
internal sealed record BulkLine(ProductEdit Before, ProductContent Content, IReadOnlyList<string> Errors)
{
    internal bool IsSame => Errors.Count == 0 && Before.Content == Content;

    internal bool BecomesFree => Before.Content.Details.Price > 0 && Content.Details.Price == 0;
}

internal sealed record BulkPlan(IReadOnlyList<BulkLine> Lines)
{
    internal IReadOnlyList<BulkLine> Changes { get; } = [.. Lines.Where(line => line.Errors.Count == 0 && !line.IsSame)];
    internal IReadOnlyList<BulkLine> Refused { get; } = [.. Lines.Where(line => line.Errors.Count > 0)];

    internal int Same => Lines.Count - Changes.Count - Refused.Count;

    /// <summary>The number of products that keep their price because of the rounding.</summary>
    internal int HeldByRounding { get; private init; }

    internal int Free => Lines.Count(line => line.BecomesFree);

    internal IReadOnlyList<ProductEdit> Edits => [.. Changes.Select(line => line.Before with { Content = line.Content })];

    /// <summary>Identifies this plan, so that only the plan that the user has seen is applied.</summary>
    internal string Fingerprint => Base64Url.EncodeToString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(Edits)));

    internal static BulkPlan Create(IEnumerable<ProductEdit> products, BulkChange change)
    {
        var lines = products.Select(product => QuestionFree(CreateLine(product, change), change)).ToList();
        return new BulkPlan(lines)
        {
            HeldByRounding = lines.Count(line =>
                line.Before.Content.Details.Price is { } price && change.Price?.IsHeldByRounding(price) == true
            ),
        };
    }

    private static BulkLine QuestionFree(BulkLine line, BulkChange change) =>
        line.BecomesFree && !change.AllowsFree ? line with { Errors = [.. line.Errors, T("This product would become free.")] } : line;

    private static BulkLine CreateLine(ProductEdit product, BulkChange change)
    {
        var content = product.Content with
        {
            Image = change.Picture(product.Content.Image),
            Details = change.ApplyTo(product.Content.Details),
        };
        if (change.Title(content.Title, out var length) is not { } title)
            return new BulkLine(product, content, [FieldErrors.TooLong(ProductField.Title.Label, length, Product.MaxTextLength)]);

        var input = CheckedContent.From(content with { Title = title }, product.Content);
        return new BulkLine(product, input.Content, [.. input.AllErrors]);
    }
}
