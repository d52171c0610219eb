namespace Admin.Api.Dashboard.Forms;

/// <summary>The buttons that move an item of a list, rendered by <c>_Moving</c>. They post to the handler <c>Move</c> of the page.</summary>
/// <param name="Index">The position of the item, from 0.</param>
internal sealed record Moving(string Id, string Title, int Index, int Count)
{
    /// <summary>Returns the list with the focus on the button that has moved an item.</summary>
    internal static RedirectToPageResult Return(PageModel page, object? id, bool up) => page.RedirectToPage(new { moved = id, up });

    internal bool HasFocus(HttpRequest request, bool up) => request.Query["moved"] == Id && request.Query["up"] == up.ToString();
}
