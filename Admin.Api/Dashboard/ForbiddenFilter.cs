using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard;

/// <summary>Answers an operation's refusal like a failed authorization policy.</summary>
internal sealed class ForbiddenFilter : IExceptionFilter
{
    public void OnException(ExceptionContext context)
    {
        if (context.Exception is ForbiddenException)
            context.Result = new ForbidResult();
    }
}
