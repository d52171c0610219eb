using Microsoft.AspNetCore.Rewrite;

namespace Admin.Api.Dashboard;

/// <summary>Redirects browsers from <c>/</c> and from the URLs of Django's admin site to the dashboard.</summary>
internal static class DashboardRedirects
{
    // Django has separate tables for accounts and for the users who like products. Here they are the same users.
    private const string Account = "(?:auth|products)/(user|group)";

    internal static void UseDashboardRedirects(this WebApplication app) =>
        app.UseRewriter(
            new RewriteOptions()
                .Add(RedirectBrowser)
                .AddRedirect(@"^admin/products/product/?$", "admin/products")
                .AddRedirect(@"^admin/products/product/add/?$", "admin/products/add")
                .AddRedirect(@"^admin/products/product/(\d+)/(?:change/?)?$", "admin/products/$1")
                .AddRedirect(@"^admin/products/product/(\d+)/(delete|history)/?$", "admin/products/$1/$2")
                .AddRedirect(@"^admin/auth/?$", "admin/users")
                .AddRedirect($"^admin/{Account}/?$", "admin/$1s")
                .AddRedirect($"^admin/{Account}/add/?$", "admin/$1s/add")
                .AddRedirect($@"^admin/{Account}/(\d+)/(?:(?:change|history)/?)?$", "admin/$1s/$2")
                .AddRedirect($@"^admin/{Account}/(\d+)/(delete|password)/?$", "admin/$1s/$2/$3")
                .AddRedirect(@"^admin/password_change/(?:done/?)?$", "admin/password")
        );

    /// <summary>Redirects only requests that accept HTML. Other clients get the 404 of the API.</summary>
    private static void RedirectBrowser(RewriteContext context)
    {
        var request = context.HttpContext.Request;
        if (request.Path != "/" || !HttpMethods.IsGet(request.Method))
            return;
        if (!request.GetTypedHeaders().Accept.Any(range => range.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase)))
            return;

        context.HttpContext.Response.Redirect(request.PathBase + Addresses.Root);
        context.Result = RuleResult.EndResponse;
    }
}
