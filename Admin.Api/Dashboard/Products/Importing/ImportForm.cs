using Admin.Api.Fields;
using Admin.Api.Importing;
using Admin.Api.Importing.Formats;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The arguments of the import page.</summary>
internal sealed class ImportForm
{
    internal static readonly IReadOnlyList<string> ChoiceNames =
    [
        "format",
        "sheet",
        "header",
        "existing",
        .. ProductField.All.Select(GetName),
    ];

    public IFormFile? File { get; set; }

    public string? Text { get; set; }

    /// <summary>See <see cref="PreviewToken"/>.</summary>
    public string? Previewed { get; set; }

    /// <summary>Whether the user has confirmed the preview, or a program imports without one.</summary>
    public bool Apply { get; set; }

    /// <summary>Whether to skip lines with errors. Otherwise a single error prevents the import.</summary>
    public bool Skip { get; set; }

    /// <summary>Whether the pictures on other sites are copied to this shop after the import.</summary>
    public bool Copy { get; set; }

    public int? Sheet { get; set; }

    public int? Header { get; set; }

    public ExistingProducts? Existing { get; set; }

    public FormatKind? Format { get; set; }

    /// <summary>The format with which the page has shown the choices. Only the page itself sends it.</summary>
    public FormatKind? Shown { get; set; }

    /// <summary>Whether the request shows or confirms a preview.</summary>
    internal bool HasPreview => !Apply || Previewed is not null;

    internal static string GetName(ProductField field) => $"column-{field.Name}";

    internal TableChoices ReadChoices(IFormCollection form)
    {
        Dictionary<ProductField, int> columns = [];
        foreach (var field in ProductField.All)
        {
            if (ushort.TryParse(form[GetName(field)], CultureInfo.InvariantCulture, out var column))
                columns[field] = column;
        }

        // Another format suggests its own columns.
        var hasColumns = form.ContainsKey(GetName(ProductField.Title)) && (Shown ?? Format) == Format;
        return new TableChoices(Format, Header, hasColumns ? columns : null);
    }

    /// <summary>Returns the values that the page's choices have for a plan, in the order of <see cref="ChoiceNames"/>.</summary>
    internal string[] DescribeChoices(ImportPlan plan) =>
        [
            plan.Table.Map.Format.Kind.GetName(),
            $"{Sheet}",
            $"{plan.Table.Location.Header.Number}",
            $"{Existing ?? ExistingProducts.Update}",
            .. ProductField.All.Select(field => $"{plan.FindColumn(field)}"),
        ];

    /// <summary>Whether a plan is the one that the preview has shown.</summary>
    internal bool Confirms(ImportPlan plan, IFormCollection form)
    {
        // What such a preview has shown is unknown, so the import may only do what is beyond doubt.
        if (PreviewToken.Parse(Previewed) is not { Fingerprint: not null } token)
            return plan.Count(RowOutcome.Changed) + plan.Warned + plan.Warnings.Count == 0;

        // A program can confirm an upload with choices of its own. A person gets their preview first.
        return token.Fingerprint == plan.GetFingerprint() || (Shown is null && HasOtherChoices(token, form));
    }

    private static bool HasOtherChoices(PreviewToken token, IFormCollection form)
    {
        var hasColumns = form.ContainsKey(GetName(ProductField.Title));
        return ChoiceNames
            .Zip(token.Choices, (name, shown) => (Name: name, Shown: shown, Sent: form[name].ToString()))
            .Where(choice => choice.Name.StartsWith("column-", StringComparison.Ordinal) ? hasColumns : choice.Sent.Length > 0)
            .Any(choice => !choice.Sent.Equals(choice.Shown, StringComparison.OrdinalIgnoreCase));
    }
}
