using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <summary>A product before and after the change. A product with errors is not changed.</summary>
public sealed record BulkLine(ProductEdit Before, ProductContent Content, IReadOnlyList<string> Errors)
{
    public bool IsSame => Errors.Count == 0 && Before.Content == Content;

    /// <summary>Whether the former price has no recorded sale, so that it can be meant to last.</summary>
    public bool HasOwnFormerPrice => Before.Content.Details.GetPricing() is { IsReduced: true, BeforeSale: null };

    public bool EndsSale => Errors.Count == 0 && Before.Content.Details.GetPricing().IsReduced && !Content.Details.GetPricing().IsReduced;

    public bool BecomesFree => Before.Content.Details.Price > 0 && Content.Details.Price == 0;
}

public sealed record BulkPlan(IReadOnlyList<BulkLine> Lines)
{
    public IReadOnlyList<BulkLine> Changes { get; } = [.. Lines.Where(line => line.Errors.Count == 0 && !line.IsSame)];
    public IReadOnlyList<BulkLine> Refused { get; } = [.. Lines.Where(line => line.Errors.Count > 0)];

    public int Same => Lines.Count - Changes.Count - Refused.Count;

    /// <summary>The number of products that keep their price because of the rounding.</summary>
    public int HeldByRounding { get; private init; }

    public int Free => Lines.Count(line => line.BecomesFree);

    /// <summary>The products that keep their prices because they are reduced.</summary>
    public IReadOnlyList<BulkLine> LeftOut { get; private init; } = [];

    public static BulkPlan Create(IEnumerable<ProductEdit> products, BulkChange change)
    {
        var lines = products.Select(product => Plan(product, change)).ToList();
        var byLeftOut = lines.ToLookup(line => change.LeavesOut(line.Before.Content.Details.GetPricing()));
        return new BulkPlan(lines)
        {
            LeftOut = [.. byLeftOut[true]],
            HeldByRounding = byLeftOut[false]
                .Count(line => line.Before.Content.Details.Price is { } price && change.Price?.IsHeldByRounding(price) == true),
        };
    }

    public static BulkLine Plan(ProductEdit product, BulkChange change) => QuestionFree(CreateLine(product, change), change);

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
        // The checked texts don't contain the price before the sale.
        var hasNewPrices = input.Errors.Count == 0 && content.Details.GetPricing() != product.Content.Details.GetPricing();
        return new BulkLine(product, hasNewPrices ? ProductValue.Prices.Copy(content, input.Content) : input.Content, [.. input.AllErrors]);
    }
}
