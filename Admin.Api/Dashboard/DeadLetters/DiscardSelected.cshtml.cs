using Admin.Application.DeadLetters;
using ProductPlatform.Messaging.Connection;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>Discards the selected dead letters after the user has confirmed their number.</summary>
[Authorize(Policy = Permissions.DeleteDeadLetters)]
internal sealed class DiscardSelectedModel(DeadLetterLists lists, DeadLetterOperations letters) : PageModel
{
    internal SelectionForm Selection { get; private set; } = new();
    internal int Count { get; private set; }

    public RedirectToPageResult OnGet() => RedirectToPage("/DeadLetters/Index");

    /// <param name="sure">The number of dead letters that the user has confirmed; null before the confirmation.</param>
    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync([FromForm] SelectionForm selection, int? sure, CancellationToken cancellationToken)
    {
        if (!selection.IsValid)
            return NotFound();

        Selection = selection;
        var list = RedirectToPage("/DeadLetters/Index", new { queue = selection.Queue });
        try
        {
            var filter = selection.ToSelection().CreateFilter();
            Count = (await lists.GetAsync(selection.Queue, cancellationToken)).Letters.Count(letter => filter(letter));
            if (Count == 0)
            {
                var text =
                    selection.Everything || selection.Ids.Count > 0
                        ? T("Nothing was discarded: the messages are no longer among the failed ones.")
                        : T("No message was selected. Tick the ones to discard first.");
                TempData.Add(Flash.Warn(text));
                return list;
            }

            // If there are more dead letters than the user has confirmed, ask again.
            if (sure is not { } agreed || Count > agreed)
                return Page();

            var discarded = await letters.DiscardAsync(this.Actor, selection.ToSelection(), agreed);
            TempData.Add(Flash.Done(Counted(discarded, "One message was discarded.", "{0} messages were discarded.")));
        }
        catch (BrokerUnavailableException exception)
        {
            TempData.Add(Flash.Fail(exception.Message));
        }

        return list;
    }
}
