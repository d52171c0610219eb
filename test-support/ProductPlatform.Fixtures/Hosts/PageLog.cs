using System.Collections.Concurrent;
using Microsoft.AspNetCore.Mvc.Filters;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Records which pages a service has rendered successfully.</summary>
internal sealed class PageLog : ResultFilterAttribute
{
    private readonly ConcurrentQueue<string> _paths = new();

    internal HashSet<string> Paths => [.. _paths];

    internal int Count => _paths.Count;

    public override void OnResultExecuted(ResultExecutedContext context)
    {
        if (context is { Exception: null, HttpContext.Response.StatusCode: 200 })
            _paths.Enqueue(context.HttpContext.Request.Path);
    }
}
