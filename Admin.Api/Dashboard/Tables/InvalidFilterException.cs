using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Tables;

/// <summary>An argument of a list's URL has a value that the list can't apply.</summary>
internal sealed class InvalidFilterException(string argument) : Exception($"The value of the filter '{argument}' is not valid.")
{
    internal string Argument => argument;
}

/// <summary>Answers an invalid filter with status 400, and passes the exception to the error page.</summary>
internal sealed class InvalidFilterHandler : IExceptionFilter
{
    public void OnException(ExceptionContext context)
    {
        if (context.Exception is not InvalidFilterException invalid)
        {
            return;
        }

        context.HttpContext.Features.Set(invalid);
        context.Result = new BadRequestResult();
    }
}
