using System.ComponentModel.DataAnnotations;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

// The types of requests must be public. AddValidation skips other types without a warning.

/// <summary>A new product, or the replacement of one.</summary>
public sealed class ProductRequest : ProductFields
{
    [Required(ErrorMessage = "Enter a title."), Text(nameof(ProductMembers.Title))]
    public string Title
    {
        get;
        init => field = SupplyTitle(value) ?? "";
    } = "";

    private protected override bool KeepsOtherAttributes => false;

    /// <summary>Returns the content after a PUT. As in an import, a product keeps its picture if none is supplied.</summary>
    /// <param name="sku">The SKU of the path, which only a new product takes over.</param>
    /// <exception cref="UnsetFieldsException">Nulls that the caller hasn't chosen would clear stored values.</exception>
    internal ProductContent Replace(ProductContent current, string sku)
    {
        // Don't add fields to this list. Clients that don't know them would erase them.
        var cleared = current.Details with { Description = null, Price = null, Link = null, Category = null };
        var start = current with { Details = cleared };
        if (HasUnsetFields && FindCleared(ProductMembers.Sku.Write(start, null)) is [_, ..] lost)
            throw new UnsetFieldsException(lost);

        var replaced = ApplyTo(start, current.Details.GetPricing());
        return ProductMembers.Sku.Write(replaced, Sku ?? current.Details.Sku ?? sku);
    }
}

/// <summary>A JSON Merge Patch: an absent field keeps its value, and null clears it.</summary>
public sealed class ProductPatchRequest : ProductFields, IValidatableObject
{
    [MinLength(1, ErrorMessage = "Enter a title, or omit the field to keep it."), Text(nameof(ProductMembers.Title))]
    public string? Title
    {
        // The null of a serializer is no request to clear the title, so it gets the other message.
        get => IsNull(nameof(Title)) && !HasUnsetFields ? "" : field;
        init => field = SupplyTitle(value);
    }

    private protected override bool KeepsOtherAttributes => true;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (HasUnsetFields)
            yield return new ValidationResult(UnsetFieldsException.Cause, ["body"]);
    }
}

/// <summary>The optional fields of a request. Each setter records a change, which distinguishes a field that is null from an absent one.</summary>
public abstract class ProductFields
{
    /// <summary>The number of fields, including the title, in the first document from which clients were generated.</summary>
    private const int FieldCount = 13;

    /// <summary>A product never has null in these fields, so a client that sends back what it has read has values for them.</summary>
    private static readonly string[] NeverNull =
    [
        "Title",
        nameof(Image),
        nameof(Gallery),
        nameof(SoldOut),
        nameof(Reserved),
        nameof(Visible),
        nameof(Attributes),
    ];

    private readonly Dictionary<string, (bool IsNull, ProductPatch Apply)> _changes = [];

    /// <summary>The address of the picture. A product without one shows a placeholder.</summary>
    [Text(nameof(ProductMembers.Image))]
    public string? Image
    {
        get;
        init => field = Supply(value, (content, text) => content with { Image = text ?? ProductContent.NoPicture });
    }

    /// <summary>Plain text with line breaks.</summary>
    [Text(nameof(ProductMembers.Description))]
    public string? Description
    {
        get;
        init => field = Supply(value, ProductMembers.Description.Write);
    }

    /// <summary>An exact decimal number in the shop's currency, such as "19.90". A JSON number is also accepted.</summary>
    [Number(nameof(ProductMembers.Price)), JsonConverter(typeof(NumberAsTextConverter))]
    public string? Price
    {
        get;
        init => field = Supply(value, ProductMembers.Price);
    }

    /// <summary>The http, https, mailto or tel address at which visitors buy the product or ask about it.</summary>
    [Text(nameof(ProductMembers.Link))]
    public string? Link
    {
        get;
        init => field = Supply(value, ProductMembers.Link.Write);
    }

    /// <summary>Your own reference, which is unique without regard to case.</summary>
    [Text(nameof(ProductMembers.Sku))]
    public string? Sku
    {
        get;
        init => field = Supply(value, ProductMembers.Sku.Write);
    }

    [Text(nameof(ProductMembers.Category))]
    public string? Category
    {
        get;
        init => field = Supply(value, ProductMembers.Category.Write);
    }

    /// <summary>The addresses of the pictures after `image`, in their order.</summary>
    [Gallery]
    public string[]? Gallery
    {
        get;
        init
        {
            string[] pictures = [.. (value ?? []).Select(picture => TextRule.Clean(picture) ?? "")];
            Record(value, content => ProductMembers.Gallery.Write(content, new(pictures)));
            field = pictures;
        }
    }

    /// <summary>A product that is sold out keeps its page and its hearts, and has no link button.</summary>
    public bool? SoldOut
    {
        get;
        init
        {
            Record(value, content => ProductMembers.SoldOut.Write(content, value == true));
            field = value;
        }
    }

    /// <summary>The place at the start of the home page.</summary>
    [Range(1, int.MaxValue, ErrorMessage = "Use a place from 1, or null.")]
    public int? Featured
    {
        get;
        init
        {
            Record(value, content => ProductMembers.Featured.Write(content, value));
            field = value;
        }
    }

    /// <summary>The price before a reduction, like `price`. The shop shows it only while it is higher.</summary>
    [Number(nameof(ProductMembers.FormerPrice)), JsonConverter(typeof(NumberAsTextConverter))]
    public string? FormerPrice
    {
        get;
        init => field = Supply(value, ProductMembers.FormerPrice);
    }

    /// <summary>A reserved product keeps its place, its hearts and its button. `soldOut` takes precedence.</summary>
    public bool? Reserved
    {
        get;
        init
        {
            Record(value, content => ProductMembers.Reserved.Write(content, value == true));
            field = value;
        }
    }

    /// <summary>The owner's own facts, such as {"Material":["Teak"]}. In a PATCH, a name replaces its values, null removes it, and other names stay.</summary>
    [Attributes]
    public Dictionary<string, string[]?>? Attributes
    {
        get;
        init
        {
            Record(value, content => ProductMembers.Attributes.Write(content, Combine(content.Details.Attributes, value)));
            field = value;
        }
    }

    /// <summary>Whether the shop shows the product. Without a value, a new product is visible and an existing one stays as it is.</summary>
    public bool? Visible
    {
        get;
        init
        {
            Record(value, content => content);
            field = value;
        }
    }

    internal bool? IsHidden => !Visible;

    /// <summary>Whether a serializer has written null for each property that its caller hasn't set, as NSwag's clients do by default.</summary>
    private protected bool HasUnsetFields => _changes.Count >= FieldCount && Array.Exists(NeverNull, IsNull);

    private protected abstract bool KeepsOtherAttributes { get; }

    /// <summary>Returns the content with the supplied fields.</summary>
    internal ProductContent ApplyTo(ProductContent current) => ApplyTo(current, current.Details.GetPricing());

    private protected ProductContent ApplyTo(ProductContent start, Pricing stored)
    {
        var changed = _changes.Values.Aggregate(start, (content, change) => change.Apply(content));
        var pricing = stored.Store(changed.Details.Price, changed.Details.FormerPrice);
        return pricing == stored ? changed : changed.With(pricing);
    }

    /// <summary>Whether a field with this value differs from an absent one.</summary>
    private protected virtual bool IsChange(object? value) => true;

    private protected bool IsSupplied(string jsonName) => _changes.Keys.Contains(jsonName, StringComparer.OrdinalIgnoreCase);

    private protected bool IsNull(string name) => _changes.GetValueOrDefault(name).IsNull;

    /// <summary>Returns the JSON names of the nulls that would change the content.</summary>
    private protected List<string> FindCleared(ProductContent content) =>
        [
            .. _changes
                .Where(change => change.Value.IsNull && change.Value.Apply(content) != content)
                .Select(change => JsonNamingPolicy.CamelCase.ConvertName(change.Key)),
        ];

    private protected string? SupplyTitle(string? value) =>
        Supply(value, (content, text) => content with { Title = text ?? "" }, "Title") ?? (value is null ? null : "");

    private ProductAttributes Combine(ProductAttributes stored, Dictionary<string, string[]?>? members)
    {
        var supplied = AttributesAttribute.Read(members);
        return KeepsOtherAttributes && members is not null
            ? ProductAttributes.From([
                .. stored.ExceptBy(members.Keys.Select(GetKey), attribute => GetKey(attribute.Name)),
                .. supplied.Select(attribute => attribute with { Name = stored.Find(attribute.Name)?.Name ?? attribute.Name }),
            ])
            : supplied;

        static string GetKey(string name) => ProductPlatform.Catalogue.Category.GetKey(UnicodeText.Trim(name));
    }

    private string? Supply(string? value, Func<ProductContent, string?, ProductContent> change, [CallerMemberName] string name = "")
    {
        var text = TextRule.Clean(value);
        Record(value, content => change(content, text), name);
        return text;
    }

    private string? Supply(string? value, NumberMember member, [CallerMemberName] string name = "") =>
        Supply(value, (content, text) => member.Write(content, NumberRule.Parse(text)), name);

    private void Record(object? value, ProductPatch change, [CallerMemberName] string name = "")
    {
        if (IsChange(value))
            _changes[name] = (value is null, change);
    }
}

/// <summary>A request would clear fields only because its serializer writes null for properties without a value.</summary>
internal sealed class UnsetFieldsException(List<string> names) : Exception($"This would clear {string.Join(", ", names)}. {Cause}")
{
    internal const string Cause =
        "The body names every field, and null clears a field. Let your serializer omit the fields that you haven't set. "
        + "With System.Text.Json, set DefaultIgnoreCondition to WhenWritingNull.";
}
