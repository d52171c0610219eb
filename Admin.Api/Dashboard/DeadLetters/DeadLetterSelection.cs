using Admin.Languages;
using ProductPlatform.Messaging.DeadLetters;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>The dead letters of an action: the selected ones, those that contain a text, or all.</summary>
internal sealed class DeadLetterSelection
{
    internal const int MaxSearchLength = 200;

    public string Queue { get; set; } = "";

    [FromForm(Name = "id")]
    public List<string> Ids { get; set; } = [];

    public bool Everything { get; set; }

    [FromForm(Name = "q")]
    public string? Search { get; set; }

    internal bool IsValid => IndexModel.Queues.Contains(Queue);

    internal AuditText Describe()
    {
        if (Everything)
            return AuditText.FromSearch(Search);

        return Ids is [var only] ? only : AuditPhrase.Selected.With(Ids.Count);
    }

    internal static AuditText Describe(int count) => count == 1 ? AuditPhrase.OneMessage : AuditPhrase.Messages.With(Numbers.Format(count));

    internal Predicate<DeadLetter> CreateFilter()
    {
        if (Everything)
            return letter => letter.Matches(Search ?? "");
        var ids = Ids.ToHashSet();
        return letter => ids.Contains(letter.Id);
    }
}
