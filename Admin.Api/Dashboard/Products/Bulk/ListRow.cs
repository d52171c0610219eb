using Admin.Importing.Fields;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>A product in Quick edit.</summary>
internal sealed record ListRow(int Id, FormTexts Texts)
{
    private static readonly ContentField[] EditedFields = [ProductField.Title, ProductField.Price, ProductField.Category];

    /// <summary>The product as it is saved, with the row's changes if they were accepted; null if it is deleted.</summary>
    internal ProductEdit? Saved { get; private init; }

    /// <summary>Null if the form has no field for it.</summary>
    internal bool? WasHidden { get; private init; }

    /// <summary>Null unless the user has changed the visibility.</summary>
    internal bool? BecomesHidden { get; private init; }

    internal IReadOnlyDictionary<string, string[]> Errors { get; private init; } = new Dictionary<string, string[]>();

    internal IReadOnlyList<ProductValue> Conflicts { get; private init; } = [];

    internal bool HasEndedSale { get; private init; }

    internal bool HasLostSale { get; private init; }

    /// <summary>Whether the row has input that isn't saved.</summary>
    internal bool IsChanged => Texts.Changed.Any() || BecomesHidden is not null;

    internal static ListRow From(ProductEdit product) => From(product, product.Content);

    /// <summary>Reads the rows of a form and ignores incomplete ones.</summary>
    internal static List<ListRow> Read(IFormCollection form, int maxRows) =>
        [
            .. form["id"]
                .Select(Numbers.ParsePositive)
                .OfType<int>()
                .Distinct()
                .Take(maxRows)
                .Select(id => ReadRow(form, id))
                .Where(row => row.Texts.Typed.ContainsKey(ProductField.Title)),
        ];

    /// <summary>Returns the row after saving. With an error or a conflict, the product stays as it is, and the row keeps its input.</summary>
    internal ListRow ApplyTo(ProductEdit current, ShopIdentity shop)
    {
        var (edit, errors) = Texts.Parse(current.Content, shop);
        if (errors.Count > 0)
            return this with { Saved = current, Errors = errors, WasHidden = WasHidden ?? current.IsHidden };

        var content = edit.ApplyTo(current.Content);
        if (edit.FindConflicts(current.Content) is [_, ..] conflicts)
            return From(current, content) with { Conflicts = conflicts, BecomesHidden = BecomesHidden };

        return From(current with { Content = content, IsHidden = BecomesHidden ?? current.IsHidden }) with
        {
            HasEndedSale = current.Content.Details.GetPricing().IsReduced && !content.Details.GetPricing().IsReduced,
            HasLostSale = content.Details.GetPricing().HasLostSaleOf(current.Content.Details.GetPricing()),
        };
    }

    internal string GetShown(ContentField field) =>
        Texts.Shown.GetValueOrDefault(field) ?? field.Format(Saved?.Content ?? ProductContent.Empty);

    internal string GetTyped(ContentField field) => Texts.Typed.GetValueOrDefault(field) ?? GetShown(field);

    private static ListRow From(ProductEdit product, ProductContent typed)
    {
        var texts = new FormTexts();
        texts.Fill(product.Content, typed);
        return new ListRow(product.Id, texts) { Saved = product, WasHidden = product.IsHidden };
    }

    private static ListRow ReadRow(IFormCollection form, int id)
    {
        var texts = new FormTexts();
        foreach (var field in EditedFields)
        {
            if (Value(field.Name) is not { } typed || Value($"{field.Name}-was") is not { } shown)
                continue;

            texts.Typed[field] = typed;
            texts.Shown[field] = shown;
        }

        if (Value("formerPrice-was") is { } former)
            texts.Shown[ProductField.FormerPrice] = former;
        if (!bool.TryParse(Value("visible-was"), out var wasVisible))
            return new ListRow(id, texts);

        var isVisible = Value("visible") is not null;
        return new ListRow(id, texts) { WasHidden = !wasVisible, BecomesHidden = isVisible == wasVisible ? null : !isVisible };

        string? Value(string name) => form[$"{name}-{id}"].LastOrDefault();
    }
}
