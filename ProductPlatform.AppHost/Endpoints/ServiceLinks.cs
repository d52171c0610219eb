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
            service.WithUrlForEndpoint("http", _ => new ResourceUrlAnnotation
            {
                Url = path,
                DisplayText = text,
                DisplayLocation = UrlDisplayLocation.DetailsOnly,
            });
        }

        return service;
    }

    /// <summary>Passes the public address of the shop to it and to the services that link to it. Without one, they link to its endpoint.</summary>
    public static void PassAddressTo(this IResourceBuilder<ProjectResource> storefront, params IResourceBuilder<ProjectResource>[] services)
    {
        const string variable = "Storefront__Address";
        var builder = storefront.ApplicationBuilder;
        foreach (var service in services.Append(storefront))
        {
            if (builder.ExecutionContext.IsPublishMode)
                service.WithParameter(variable, "storefront-address", defaultValue: null);
            else if (builder.Configuration["Storefront:Address"] is { Length: > 0 } address)
                service.WithEnvironment(variable, address);
            else if (service != storefront)
                service.WithEnvironment(variable, storefront.GetEndpoint("http"));
        }
    }

    /// <summary>Shows the address only in the details, because the worker has no web pages.</summary>
    public static IResourceBuilder<ProjectResource> WithoutLinks(this IResourceBuilder<ProjectResource> service) =>
        service.WithUrlForEndpoint("http", url => url.DisplayLocation = UrlDisplayLocation.DetailsOnly);
}
