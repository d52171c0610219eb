using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.Razor;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace ProductPlatform.Web.Pages;

/// <summary>
/// A part of a page, in a folder of partial views that all pages search. For a partial view, MVC would copy the view data, create a buffer and inject
/// services, which takes longer than rendering a product. A fragment writes to its page, and has no <c>Html</c>, <c>Url</c> or tag helpers.
/// </summary>
public abstract class Fragment<TModel> : RazorPage
{
    public TModel Model { get; internal set; } = default!;

    protected ViewDataDictionary ViewData => ViewContext.ViewData;
}

public static class Fragments
{
    private static readonly ConcurrentDictionary<(Assembly Program, string Name), Func<IRazorPage>> Factories = new();

    /// <summary>Renders the fragment with this file name at the current position.</summary>
    /// <returns>No content. The result allows <c>@await</c> in markup.</returns>
    public static async ValueTask<IHtmlContent?> ShowAsync<TModel>(this RazorPageBase page, string name, TModel model)
    {
        var fragment =
            (Fragment<TModel>)
                Factories.GetOrAdd(
                    (page.GetType().Assembly, name),
                    (key, context) => FindFactory(key.Name, context),
                    page.ViewContext.HttpContext
                )();
        fragment.ViewContext = page.ViewContext;
        fragment.HtmlEncoder = page.HtmlEncoder;
        fragment.Model = model;
        await fragment.ExecuteAsync();
        return null;
    }

    /// <summary>Renders a fragment that has no model.</summary>
    public static ValueTask<IHtmlContent?> ShowAsync(this RazorPageBase page, string name) => page.ShowAsync<object?>(name, null);

    private static Func<IRazorPage> FindFactory(string name, HttpContext context)
    {
        var pages = context.RequestServices.GetRequiredService<IRazorPageFactoryProvider>();
        var paths = context
            .RequestServices.GetRequiredService<IOptions<RazorViewEngineOptions>>()
            .Value.PageViewLocationFormats.Where(format => !format.Contains("{1}", StringComparison.Ordinal))
            .Select(format => format.Replace("{0}", name, StringComparison.Ordinal))
            .ToList();
        return paths.Select(path => pages.CreateFactory(path).RazorPageFactory).FirstOrDefault(factory => factory is not null)
            ?? throw new InvalidOperationException($"None of these files exists: {string.Join(", ", paths)}");
    }
}
