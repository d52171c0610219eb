using System.Text;
using Admin.Data.Products;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Plans tables whose cells are separated by bars.</summary>
internal static class Tables
{
    internal static ImportChoices Choices(params (string Name, string Value)[] arguments) =>
        ImportChoices.Parse(arguments.Select(argument => KeyValuePair.Create(argument.Name, argument.Value)));

    internal static ImportPlan Plan(string table, ImportChoices choices) => Plan(table, new KnownProducts([]), Plans.Preview, choices);

    internal static ImportPlan Plan(string table, params Product[] stored) =>
        Plan(table, new KnownProducts(Array.ConvertAll(stored, product => product.ToSnapshot())), Plans.Preview);

    internal static ImportPlan Plan(string table, KnownProducts known, ImportSettings settings, ImportChoices? choices = null) =>
        Plans.Create(ToBytes(table), known, settings, choices);

    internal static byte[] ToBytes(string table) => Encoding.UTF8.GetBytes("sep=\t\n" + table.Replace('|', '\t'));

    internal static ProductDetails SingleDetails(this ImportPlan plan) => Assert.Single(plan.Products).Content.Details;

    internal static Product Stored(int id, string title, string? sku = null, decimal? price = null) =>
        new()
        {
            Id = id,
            Title = title,
            Image = $"/{id}",
            Sku = sku,
            Price = price,
        };

    /// <summary>Returns the catalogue that an import into an empty one creates.</summary>
    internal static KnownProducts Save(ImportPlan plan)
    {
        var drafts = plan.Products.Index().ToList();
        return new KnownProducts([
            .. drafts.Select(draft => new ProductSnapshot(draft.Index + 1, draft.Item.Content, isHidden: false, likes: 0)),
        ])
        {
            Handles = drafts
                .Where(draft => draft.Item.Handle is not null)
                .ToDictionary(draft => draft.Index + 1, draft => SkuKeys.From(draft.Item.Handle!)),
            Categories = [.. drafts.Select(draft => draft.Item.Content.Details.Category).OfType<string>()],
        };
    }
}
