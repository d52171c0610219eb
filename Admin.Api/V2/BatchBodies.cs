using System.Collections.ObjectModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Admin.Application.Products;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

/// <summary>Products to create or change together.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed class BatchRequest
{
    internal const int MaxItems = 1000;

    /// <summary>Each SKU can occur once.</summary>
    [Required(ErrorMessage = "Send a list of products.")]
    [MaxLength(MaxItems, ErrorMessage = "Send up to {1} items, and the others in further batches.")]
    public BatchCollection<BatchItem> Items { get; init; } = null!;

    /// <summary>Whether to return the results without saving anything.</summary>
    public bool DryRun { get; init; }

    /// <summary>Checks the rules that concern more than one value.</summary>
    internal IEnumerable<(string Field, string Message)> FindErrors()
    {
        Dictionary<string, int> firstUses = [];
        foreach (var (index, item) in Items.Index())
        {
            var key = item?.Sku is { } sku ? SkuKeys.From(sku) : null;
            if (key is null)
                yield return (GetPath(index, "sku"), "Send an object with a SKU.");
            else if (!firstUses.TryAdd(key, index))
                yield return (GetPath(index, "sku"), $"items[{firstUses[key]}] has the same SKU. Send each product once.");

            if (item?.CheckClear() is { } error)
                yield return (GetPath(index, "clear"), error);
        }
    }

    internal static string GetPath(int index, string field) => $"items[{index}].{field}";
}

/// <summary>Keeps only one item more than a batch can have. A body of empty objects would otherwise fill the memory.</summary>
public sealed class BatchCollection<T> : Collection<T>
{
    protected override void InsertItem(int index, T item)
    {
        if (Count <= BatchRequest.MaxItems)
            base.InsertItem(index, item);
    }
}

/// <summary>A product, which `sku` identifies. A field that is absent, null or empty keeps its value.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed class BatchItem : ProductFields
{
    private static readonly Dictionary<string, ProductPatch> Clearers = new(
        ProductMembers
            .Details.Where(member => member != ProductMembers.Sku)
            .ToDictionary(member => member.Name, ProductPatch (member) => content => member.Copy(ProductContent.Blank, content))
    )
    {
        ["image"] = content => content with { Image = ProductContent.NoPicture },
    };

    /// <summary>Required if no product has the SKU.</summary>
    [Text(nameof(ProductMembers.Title))]
    public string? Title
    {
        get;
        init => field = SupplyTitle(value);
    }

    /// <summary>The fields whose values are removed, such as ["formerPrice"]. To replace all attributes, clear them and send the new ones.</summary>
    public string[]? Clear { get; init; }

    private protected override bool KeepsOtherAttributes => true;

    internal string? CheckClear()
    {
        if (Clear?.All(name => name is not null && Clearers.ContainsKey(name)) == false)
            return $"Use the names {string.Join(", ", Clearers.Keys)}.";

        return Clear?.FirstOrDefault(name => name != ProductMembers.Attributes.Name && IsSupplied(name)) is { } both
            ? $"Either clear {both} or send a value for it."
            : null;
    }

    internal ProductUpsert ToUpsert() => new(Sku!, Apply, IsHidden);

    private protected override bool IsChange(object? value) =>
        value is string text ? TextRule.Clean(text) is not null : value is not (null or string[] { Length: 0 });

    private ProductContent Apply(ProductContent current)
    {
        var cleared = (Clear ?? []).Aggregate(current, (content, name) => Clearers[name](content));
        // A SKU keeps its stored spelling.
        return ProductMembers.Sku.Write(ApplyTo(cleared, current.Details.GetPricing()), current.Details.Sku ?? Sku);
    }
}

/// <param name="Sku">The SKU of the request.</param>
/// <param name="Id">Null for a new product in a dry run.</param>
/// <param name="Result">One of "created", "updated" and "unchanged".</param>
internal sealed record BatchItemResponse(string Sku, int? Id, string Result)
{
    internal static BatchItemResponse From(ProductUpsert upsert, UpsertResult result) =>
        new(upsert.Sku, result.Id, JsonNamingPolicy.CamelCase.ConvertName($"{result.Effect}"));
}

/// <param name="Items">In the order of the request.</param>
internal sealed record BatchResponse(IReadOnlyList<BatchItemResponse> Items);
