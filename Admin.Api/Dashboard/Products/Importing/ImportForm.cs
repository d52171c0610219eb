using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The arguments of the import page.</summary>
internal sealed class ImportForm
{
    internal const string SalePriceName = "column-salePrice";
    internal const string DiscountName = "column-discount";
    internal const string AnswerName = "answer";

    private const string MeaningPrefix = "meaning-";
    private const string PriceAnswer = "price";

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

    internal static string GetName(int column) => $"{MeaningPrefix}{column}";

    internal static string GetValue(ColumnMeaning meaning) => JsonNamingPolicy.CamelCase.ConvertName(meaning.ToString());

    internal static string GetValue(Answer answer) => $"{answer.Column}:{(answer.IsPrice ? PriceAnswer : GetValue(answer.Meaning))}";

    internal TableChoices ReadChoices(IFormCollection form)
    {
        // Another format suggests its own columns.
        if ((Shown ?? Format) != Format)
            return new TableChoices(Format, Header);

        Dictionary<ProductField, int> columns = [];
        foreach (var field in ProductField.All)
        {
            if (ParseColumn(form[GetName(field)]) is { } column)
                columns[field] = column;
        }

        var choices = new TableChoices(Format, Header, form.ContainsKey(GetName(ProductField.Title)) ? columns : null)
        {
            SalePrice = ReadColumn(SalePriceName),
            Discount = ReadColumn(DiscountName),
        };
        var meanings = form.Where(choice => choice.Key.StartsWith(MeaningPrefix, StringComparison.Ordinal));
        return choices.With(
            meanings
                .Select(choice => ParseAnswer(choice.Key[MeaningPrefix.Length..], choice.Value[0]))
                .Append(form[AnswerName].ToString().Split(':') is [var index, var meaning] ? ParseAnswer(index, meaning) : null)
                .OfType<Answer>()
        );

        ColumnChoice? ReadColumn(string name) => form.ContainsKey(name) && HasPreview ? new ColumnChoice(ParseColumn(form[name])) : null;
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

    private static int? ParseColumn(string? text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out var column) ? column : null;

    private static Answer? ParseAnswer(string index, string? value)
    {
        if (ParseColumn(index) is not { } column)
            return null;

        return value == PriceAnswer
            ? new Answer(column, ColumnMeaning.Confirmed) { IsPrice = true }
            : Enum.GetValues<ColumnMeaning>()
                .Where(meaning => GetValue(meaning) == value)
                .Select(meaning => new Answer(column, meaning))
                .FirstOrDefault();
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
