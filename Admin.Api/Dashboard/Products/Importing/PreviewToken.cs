using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The value <c>previewed</c> of a preview's form. It names the stored file and what the preview has shown.</summary>
/// <param name="Fingerprint">That of the plan; null if the page has shown none.</param>
/// <param name="Choices">The values of the page's choices, in the order of <see cref="ImportForm.ChoiceNames"/>.</param>
internal sealed record PreviewToken(Guid Upload, string? Fingerprint, IReadOnlyList<string> Choices)
{
    private const char Separator = '.';

    /// <summary>Returns null if the text names no stored file.</summary>
    internal static PreviewToken? Parse(string? text) =>
        text?.Split(Separator) is [var id, .. var rest] && Guid.TryParse(id, out var upload)
            ? new PreviewToken(upload, rest.FirstOrDefault(), [.. rest.Skip(1)])
            : null;

    internal static PreviewToken Create(Guid upload, ImportPlan? plan, ImportForm form) =>
        new(upload, plan?.GetFingerprint(), plan is null ? [] : form.DescribeChoices(plan));

    public override string ToString() => Fingerprint is null ? $"{Upload}" : string.Join(Separator, [$"{Upload}", Fingerprint, .. Choices]);
}
