using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

/// <summary>The attributes in the product form: an input for each known name, and pairs of inputs for new names.</summary>
internal sealed class AttributeInputs
{
    /// <summary>A draft needs all inputs from the start, so the page has this many pairs, and shows one after the other.</summary>
    private const int NewCount = 8;

    private const string WasSuffix = "-was";

    private List<TypedAttribute> _named = [];

    internal IReadOnlyList<TypedAttribute> New { get; private set; } = ReadNew(FormCollection.Empty);

    internal IEnumerable<TypedAttribute> All => _named.Concat(New.Where(input => !string.IsNullOrWhiteSpace(input.Text)));

    /// <summary>Returns the name of the input that has the name of a new attribute.</summary>
    internal static string GetNameInput(TypedAttribute added) => added.Input + "-name";

    /// <summary>Returns the inputs of the offered and the filled names, in the order of the offered ones.</summary>
    internal List<TypedAttribute> List(IReadOnlyList<ProductAttribute> offered)
    {
        var inputs = _named.UnionBy(offered.Select(attribute => Create(attribute.Name, "", "")), GetKey);
        return OwnOrder.Apply(inputs, offered.Select(attribute => Category.GetKey(attribute.Name)), GetKey);
    }

    internal void Fill(ProductAttributes saved, ProductAttributes typed)
    {
        _named = [.. ProductAttributes.From([.. typed, .. saved]).Names.Select(name => Create(name, typed, saved))];
        New = ReadNew(FormCollection.Empty);
    }

    /// <summary>A name that the form lacks keeps its stored values.</summary>
    internal void Read(IFormCollection form, ProductAttributes stored)
    {
        var sent =
            from input in form.Keys
            where input.StartsWith(AttributeField.Prefix, StringComparison.Ordinal) && !input.EndsWith(WasSuffix, StringComparison.Ordinal)
            let name = UnicodeText.Trim(Uri.UnescapeDataString(input[AttributeField.Prefix.Length..]))
            select Create(
                name,
                form[input][0] ?? "",
                form[input + WasSuffix].FirstOrDefault() ?? AttributeTexts.Join(stored.GetValues(name))
            );
        _named = [.. sent.UnionBy(stored.Names.Select(name => Create(name, stored, stored)), GetKey)];
        New = ReadNew(form);
    }

    /// <summary>Takes back what the user has typed for a name.</summary>
    internal void Withdraw(string name) =>
        _named = _named.ConvertAll(input => GetKey(input) == Category.GetKey(name) ? input with { Text = input.Shown ?? "" } : input);

    /// <summary>A name without a value wouldn't be saved.</summary>
    internal void CheckNew(ModelStateDictionary state)
    {
        foreach (var input in New.Where(input => !string.IsNullOrWhiteSpace(input.Name) && AttributeTexts.Split(input.Text).Count == 0))
            state.AddModelError(input.Input, T("Enter a value, or clear the name."));
    }

    private static string GetKey(TypedAttribute input) => Category.GetKey(input.Name);

    private static TypedAttribute Create(string name, ProductAttributes typed, ProductAttributes saved) =>
        Create(name, AttributeTexts.Join(typed.GetValues(name)), AttributeTexts.Join(saved.GetValues(name)));

    /// <summary>Escapes the name, because quotation marks, brackets and the suffix "-was" have a meaning in the names of inputs.</summary>
    private static TypedAttribute Create(string name, string text, string shown) =>
        new(AttributeField.Prefix + Uri.EscapeDataString(name).Replace("-", "%2D", StringComparison.Ordinal), name, text, shown);

    private static List<TypedAttribute> ReadNew(IFormCollection form) =>
        [
            .. from number in Enumerable.Range(1, NewCount)
            let input = new TypedAttribute($"new-attribute-{number}", Name: "", Text: "")
            select input with
            {
                Name = form[GetNameInput(input)].ToString(),
                Text = form[input.Input].ToString(),
            },
        ];
}
