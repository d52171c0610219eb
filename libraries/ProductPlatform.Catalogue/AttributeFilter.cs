namespace ProductPlatform.Catalogue;

/// <summary>The arguments <c>attribute=Name:Value</c> of a list. A product matches if, for each name, it has one of the values.</summary>
public sealed class AttributeFilter
{
    public const string Argument = "attribute";

    /// <summary>The number of arguments that a list accepts.</summary>
    public const int MaxChoices = 50;

    public const string Rule = "Write a name and a value, such as Material:Teak. Use up to 50 of them.";

    public static readonly AttributeFilter None = new(ProductAttributes.Empty);

    private AttributeFilter(ProductAttributes chosen) => Chosen = chosen;

    /// <summary>The chosen values by name, without repetitions.</summary>
    public ProductAttributes Chosen { get; }

    public bool IsEmpty => Chosen.IsEmpty;

    /// <summary>Returns null if there are too many arguments, or one lacks its name or its value. Blank arguments are ignored.</summary>
    public static AttributeFilter? Parse(IEnumerable<string?> arguments)
    {
        var parts = arguments
            .Where(argument => !string.IsNullOrWhiteSpace(argument))
            .Select(argument => Array.ConvertAll(argument!.Split(':', 2), UnicodeText.Trim))
            .Take(MaxChoices + 1)
            .ToList();
        return parts.Count <= MaxChoices && parts.TrueForAll(part => part is [not "", not ""])
            ? new AttributeFilter(ProductAttributes.From(parts.Select(part => new ProductAttribute(part[0], [part[1]]))))
            : null;
    }

    public static string Format(string name, string value) => $"{name}:{value}";

    public bool Contains(string name, string value) => Chosen.GetValues(name).Select(Category.GetKey).Contains(Category.GetKey(value));

    public AttributeFilter With(string name, string value) => new(ProductAttributes.From([.. Chosen, new ProductAttribute(name, [value])]));

    public AttributeFilter Without(string name, string value) =>
        new(
            Chosen.With(
                Chosen.Find(name)?.Name ?? name,
                Chosen.GetValues(name).Where(chosen => Category.GetKey(chosen) != Category.GetKey(value))
            )
        );

    public bool Matches(ProductAttributes attributes) =>
        Chosen.All(chosen => attributes.GetValues(chosen.Name).Any(value => Contains(chosen.Name, value)));

    /// <summary>Returns the arguments in an order that doesn't depend on that of the choices.</summary>
    public IEnumerable<string> ToArguments() =>
        Chosen.SelectMany(chosen =>
            chosen.Values.OrderBy(Category.GetKey, StringComparer.Ordinal).Select(value => Format(chosen.Name, value))
        );
}
