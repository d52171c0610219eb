using Microsoft.AspNetCore.Mvc.ApplicationModels;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Users;

/// <summary>Reports the invitations and password links that a form has ended. A link works only while its account stays the same.</summary>
internal sealed class EndedLinksFilter(AdminDbContext db, AccountLinks links) : IAsyncPageFilter
{
    /// <summary>A role can have many invited users, and all messages must fit into a cookie.</summary>
    private const int MaxNamed = 5;

    internal static void AddTo(PageApplicationModel page) => page.Filters.Add(new TypeFilterAttribute(typeof(EndedLinksFilter)));

    public Task OnPageHandlerSelectionAsync(PageHandlerSelectedContext context) => Task.CompletedTask;

    public async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var http = context.HttpContext;
        var before = HttpMethods.IsPost(http.Request.Method) ? await links.ListOpenAsync(http.RequestAborted) : [];
        var executed = await next();
        if (before.Count == 0 || executed.Exception is not null)
            return;

        var after = await links.ListOpenAsync(http.RequestAborted);
        var ids = before.Keys.Except(after.Keys).ToList();
        if (ids.Count == 0)
            return;

        // A deleted user isn't found, and needs no message.
        var users = await db
            .Users.WithRights()
            .AsNoTracking()
            .Where(user => ids.Contains(user.Id))
            .OrderBy(user => user.Id)
            .ToListAsync(http.RequestAborted);
        var page = (PageModel)context.HandlerInstance;
        if (users.Count <= MaxNamed && page.User.Can(Permissions.ViewUsers))
            users.ForEach(user => page.TempData.Add(Describe(page, user)));
        else if (users.Count > 0)
            page.TempData.Add(Describe(users.Count));
    }

    private static Flash Describe(PageModel page, User user)
    {
        var text = user.PasswordHash is null
            ? T("The invitation of {0} no longer works.", user.Label)
            : T("The link with which {0} could choose a password no longer works.", user.Label);
        var actor = page.Actor;
        var canRenew =
            user is { IsActive: true, IsStaff: true }
            && user.Id != actor.Id
            && actor.Can(Permissions.ChangeUsers)
            && !actor.IsOutrankedBy(UserRights.From(user));
        return canRenew
            ? Flash.Warn(text + " {0}", T("Create a new link")) with
            {
                Url = page.Url.Page("/Users/Link", new { id = user.Id }),
            }
            : Flash.Warn(text);
    }

    private static Flash Describe(int count) =>
        Flash.Warn(
            Counted(
                count,
                "{0} user needs a new invitation or password link, because the earlier one no longer works.",
                "{0} users need a new invitation or password link, because the earlier ones no longer work."
            )
        );
}
