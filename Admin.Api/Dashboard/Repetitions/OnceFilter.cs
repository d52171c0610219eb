using System.Reflection;
using System.Runtime.ExceptionServices;
using Admin.Data.Actions;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Repetitions;

/// <summary>
/// Runs each POST handler once for a form, in one transaction, and to its end even if the client leaves. A repetition waits for the first
/// request and gets its result.
/// </summary>
internal sealed class OnceFilter : IAsyncPageFilter, IOrderedFilter
{
    /// <summary>As long as an import waits for another one.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(5);

    /// <summary>Longer than a mail server or the broker may take to answer.</summary>
    private static readonly TimeSpan MaxDurationWithoutTransaction = TimeSpan.FromSeconds(45);

    /// <summary>Precedes the filter of the page model, which would answer the repetition of a deletion with 404.</summary>
    public int Order => int.MinValue;

    public Task OnPageHandlerSelectionAsync(PageHandlerSelectedContext context) => Task.CompletedTask;

    public async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var http = context.HttpContext;
        if (
            !HttpMethods.IsPost(http.Request.Method)
            || context.HandlerMethod?.MethodInfo is not { } handler
            || handler.IsDefined(typeof(SafeToRepeatAttribute))
        )
        {
            await next();
            return;
        }

        var page = (PageModel)context.HandlerInstance;
        var waiting = page.TempData.Peek();
        var aborted = http.RequestAborted;
        var actions = http.RequestServices.GetRequiredService<ConfirmedActions>();
        var key = ActionId.GetKey(http);
        var hasRun = false;
        try
        {
            IgnoreDisconnect(context);
            var outcome = handler.IsDefined(typeof(WithoutTransactionAttribute))
                ? await actions.RunWithoutTransactionAsync(key, RunHandlerAsync, MaxDurationWithoutTransaction, aborted)
                : await actions.RunAsync(key, () => Additions.RunOnceAsync(page, actions, RunHandlerAsync), MaxWait, aborted);
            if (outcome.State == ActionState.Ran)
                return;

            // While this request was retrying, a repetition has done the action.
            if (hasRun)
                throw new FormInterruptedException();

            context.Result = outcome.Result?.Repeat(page) ?? ShowUnfinished(page);
        }
        catch
        {
            // The next page must not report a change that was rolled back.
            page.TempData.Replace(waiting);
            throw;
        }
        finally
        {
            http.RequestAborted = aborted;
        }

        async Task<FormResult?> RunHandlerAsync()
        {
            if (hasRun)
                throw new FormInterruptedException();

            hasRun = true;
            var executed = await next();
            if (executed is { Exception: { } exception, ExceptionHandled: false })
            {
                // Handlers hash a password before they save, so the user can send this form again.
                if (exception is HashingBusyException)
                    return null;

                ExceptionDispatchInfo.Throw(exception);
            }

            return FormResult.From(page, executed.Result, [.. page.TempData.Peek().Skip(waiting.Count)]);
        }
    }

    private static void IgnoreDisconnect(PageHandlerExecutingContext context)
    {
        context.HttpContext.RequestAborted = CancellationToken.None;
        foreach (var (name, _) in context.HandlerArguments.Where(argument => argument.Value is CancellationToken).ToList())
            context.HandlerArguments[name] = CancellationToken.None;
    }

    private static LocalRedirectResult ShowUnfinished(PageModel page)
    {
        page.TempData.Add(Flash.Warn(T("This form was sent before, but its result isn’t known yet. Check before you try again.")));
        return page.LocalRedirect(page.Request.FormPage() ?? Addresses.Root);
    }
}
