using Microsoft.Extensions.Hosting;

namespace ProductPlatform.AppHost.Endpoints;

/// <summary>Configures the links that the Aspire dashboard shows for a service.</summary>
internal static class ServiceLinks
{
    /// <summary>Shows the first link, and in Development the API reference, in the resource list, and the others in the details.</summary>
    public static IResourceBuilder<ProjectResource> WithLinks(
        this IResourceBuilder<ProjectResource> service,
        (string Path, string Text) first,
        params (string Path, string Text)[] others
    )
    {
        service.WithUrlForEndpoint("http", url => (url.Url, url.DisplayText) = (first.Path, first.Text));
        if (service.ApplicationBuilder.Environment.IsDevelopment())
            service.WithUrlForEndpoint("http", _ => new ResourceUrlAnnotation { Url = "/scalar", DisplayText = "API reference" });
        foreach (var (path, text) in others)
        {
            service.WithUrlForEndpoint(
                "http",
                _ => new ResourceUrlAnnotation
                {
                    Url = path,
                    DisplayText = text,
                    DisplayLocation = UrlDisplayLocation.DetailsOnly,
                }
            );
        }

        return service;
    }

    /// <summary>Passes the public address of the shop to both APIs. Without one, the dashboard links to the shop's endpoint.</summary>
    public static void WithStorefront(this IResourceBuilder<ProjectResource> dashboard, IResourceBuilder<ProjectResource> storefront)
    {
        const string variable = "Storefront__Address";
        var builder = dashboard.ApplicationBuilder;
        if (builder.ExecutionContext.IsPublishMode)
        {
            dashboard.WithParameter(variable, "storefront-address", defaultValue: null);
            storefront.WithParameter(variable, "storefront-address", defaultValue: null);
        }
        else if (builder.Configuration["Storefront:Address"] is { Length: > 0 } address)
        {
            dashboard.WithEnvironment(variable, address);
            storefront.WithEnvironment(variable, address);
        }
        else
        {
            dashboard.WithEnvironment(variable, storefront.GetEndpoint("http"));
        }
    }

    /// <summary>Shows the address only in the details, because the worker has no web pages.</summary>
    public static IResourceBuilder<ProjectResource> WithoutLinks(this IResourceBuilder<ProjectResource> service) =>
        service.WithUrlForEndpoint("http", url => url.DisplayLocation = UrlDisplayLocation.DetailsOnly);
}
