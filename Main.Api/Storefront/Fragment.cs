using System.Collections.Concurrent;
using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.Razor;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Main.Api.Storefront;

/// <summary>
/// A part of a page, in the folder <c>Shared</c>. For a partial view, MVC would copy the view data, create a buffer and inject services,
/// which takes longer than rendering a product. A fragment writes to its page, and has neither <c>Html</c> nor <c>Url</c>.
/// </summary>
internal abstract class Fragment<TModel> : RazorPage
{
    internal TModel Model { get; set; } = default!;

    private protected ViewDataDictionary ViewData => ViewContext.ViewData;
}

internal static class Fragments
{
    private static readonly ConcurrentDictionary<string, Func<IRazorPage>> Factories = new();

    /// <summary>Renders the fragment with this file name at the current position.</summary>
    /// <returns>No content. The result allows <c>@await</c> in markup.</returns>
    internal static async ValueTask<IHtmlContent?> ShowAsync<TModel>(this RazorPageBase page, string name, TModel model)
    {
        var fragment = (Fragment<TModel>)Factories.GetOrAdd(name, FindFactory, page.ViewContext.HttpContext)();
        fragment.ViewContext = page.ViewContext;
        fragment.HtmlEncoder = page.HtmlEncoder;
        fragment.Model = model;
        await fragment.ExecuteAsync();
        return null;
    }

    /// <summary>Renders a fragment that has no model.</summary>
    internal static ValueTask<IHtmlContent?> ShowAsync(this RazorPageBase page, string name) => page.ShowAsync<object?>(name, null);

    private static Func<IRazorPage> FindFactory(string name, HttpContext context) =>
        context
            .RequestServices.GetRequiredService<IRazorPageFactoryProvider>()
            .CreateFactory($"/Storefront/Shared/{name}.cshtml")
            .RazorPageFactory
        ?? throw new InvalidOperationException($"Storefront/Shared has no file {name}.cshtml.");
}
