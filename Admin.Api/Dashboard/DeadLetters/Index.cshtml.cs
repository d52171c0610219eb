using Admin.Application.DeadLetters;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;

namespace Admin.Api.Dashboard.DeadLetters;

[Authorize(Policy = Permissions.ViewDeadLetters)]
internal sealed class IndexModel(AdminDbContext db, DeadLetterLists lists, QueueDepth depth, DeadLetterOperations letters) : PageModel
{
    private const int PageSize = 50;

    [BindProperty(SupportsGet = true)]
    public string Queue { get; set; } = Topology.AdminQueue;

    internal string Search { get; private set; } = "";

    internal IReadOnlyList<DeadLetter> Letters { get; private set; } = [];
    internal Dictionary<int, NamedProduct> Products { get; private set; } = [];

    /// <summary>The number of dead letters per queue; null if the broker is unavailable.</summary>
    internal Dictionary<string, long>? Counts { get; private set; }
    internal int Total { get; private set; }
    internal PageLinks Links { get; private set; } = new(1, PageSize, 0, "");
    internal string? Problem { get; private set; }

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        if (!DeadLetterSelection.Queues.Contains(Queue))
            return NotFound();

        Search = Request.Query.Text("q");
        try
        {
            Counts = await CountAsync(cancellationToken);
            // Without a queue in the URL, show the first one that has dead letters.
            if (!Request.Query.ContainsKey("queue"))
                Queue = DeadLetterSelection.Queues.FirstOrDefault(queue => Counts[queue] > 0, Queue);
            var list = await lists.GetAsync(Queue, cancellationToken);
            Counts[Queue] = list.Total;
            var found = list.Letters.Where(letter => letter.Matches(Search)).ToList();
            Total = list.Total;
            Links = PageLinks.Create(Request.Query, PageSize, Search.Length == 0 ? list.Total : found.Count, text: "");
            Letters = [.. Links.TakePage(found.AsQueryable())];
            Products = await NamedProduct.FindAsync(db, Url, Letters.Select(letter => letter.ProductId));
        }
        catch (BrokerUnavailableException exception)
        {
            Problem = exception.Message;
        }

        return Page();
    }

    private async Task<Dictionary<string, long>> CountAsync(CancellationToken cancellationToken)
    {
        Dictionary<string, long> counts = [];
        foreach (var queue in DeadLetterSelection.Queues)
            counts[queue] = await depth.CountWaitingAsync(Topology.DeadQueue(queue), cancellationToken);
        return counts;
    }

    [WithoutTransaction]
    public async Task<IActionResult> OnPostReplayAsync([FromForm] SelectionForm selection)
    {
        if (!User.Can(Permissions.ChangeDeadLetters))
            return Forbid();
        if (!selection.IsValid)
            return NotFound();

        var list = RedirectToPage("/DeadLetters/Index", new { queue = selection.Queue });
        if (!selection.Everything && selection.Ids.Count == 0)
        {
            TempData.Add(Flash.Warn(T("No message was selected. Tick the ones to replay first.")));
            return list;
        }

        try
        {
            if (await letters.ReplayAsync(this.Actor, selection.ToSelection()) is { } id)
                return RedirectToPage("/DeadLetters/Replay", new { id });

            TempData.Add(Flash.Warn(T("Nothing was replayed: the messages are no longer among the failed ones.")));
        }
        catch (BrokerUnavailableException exception)
        {
            TempData.Add(Flash.Fail(exception.Message));
        }

        return list;
    }
}
