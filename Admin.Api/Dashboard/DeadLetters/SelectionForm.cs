using Admin.Application.DeadLetters;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>The fields with which a form selects dead letters.</summary>
internal sealed class SelectionForm
{
    internal const int MaxSearchLength = 200;

    public string Queue { get; set; } = "";

    [FromForm(Name = "id")]
    public List<string> Ids { get; set; } = [];

    public bool Everything { get; set; }

    [FromForm(Name = "q")]
    public string? Search { get; set; }

    internal bool IsValid => DeadLetterSelection.Queues.Contains(Queue);

    internal DeadLetterSelection ToSelection() => new(Queue, Ids, Everything, Search);
}
