using Admin.Data.Sending;

namespace Admin.Api.Dashboard.Webhooks;

/// <summary>Says that a restored shop sends nothing yet.</summary>
internal sealed class HoldNotice(AdminDbContext db) : ViewComponent
{
    public async Task<IViewComponentResult> InvokeAsync() =>
        View("/Dashboard/Webhooks/_Held.cshtml", await SendingHold.ExistsAsync(db, HttpContext.RequestAborted));
}
