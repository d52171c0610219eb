using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using ProductPlatform.ServiceDefaults.Management;
using Scalar.AspNetCore;

namespace ProductPlatform.Web.OpenApi;

/// <summary>Configures the OpenAPI document. Each API calls <c>AddOpenApi</c> itself, which reads its XML comments.</summary>
public static class ApiDescriptionExtensions
{
    public const string StatusTag = "Status";

    public static void Describe(this OpenApiOptions options, string title, string description, params (string Name, string About)[] tags)
    {
        // Not all client generators read the framework's default, 3.2.
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        options.AddDocumentTransformer(
            (document, _, _) =>
            {
                document.Info = new OpenApiInfo
                {
                    Title = title,
                    Version = "v1",
                    Description = description,
                    Contact = new OpenApiContact { Name = "The ProductPlatform maintainers" },
                    License = new OpenApiLicense { Name = "MIT License", Identifier = "MIT" },
                };
                document.Tags = tags.Append((Name: StatusTag, About: "The readiness of the service and the state of its connections."))
                    .Select(tag => new OpenApiTag { Name = tag.Name, Description = tag.About })
                    .ToHashSet();
                // The paths start with a slash.
                foreach (var server in document.Servers ?? [])
                    server.Url = server.Url?.TrimEnd('/');
                // Every GET route also supports HEAD. Listing it for each path would make the document harder to read.
                foreach (var path in document.Paths.Values)
                    path.Operations?.Remove(HttpMethod.Head);
                return Task.CompletedTask;
            }
        );
        options.AddOperationTransformer(
            (operation, _, _) =>
            {
                // Operations without a security requirement state explicitly that they need none.
                operation.Security ??= [];
                // Routes accept any text as the ID, so that an invalid one results in 404 and not in 400.
                foreach (var id in (operation.Parameters ?? []).OfType<OpenApiParameter>().Where(id => id.Name == "id"))
                    (id.Schema, id.Description, id.Example) = (RouteDescriptionExtensions.IntegerSchema, "The product's id.", 1);
                return Task.CompletedTask;
            }
        );
    }

    /// <summary>Marks the operations of a tag as those of the Python services. Their names and tags stay, because generated clients use them.</summary>
    /// <param name="successor">What a new client uses instead.</param>
    public static void MarkAsPythonPair(this OpenApiOptions options, string tag, string successor) =>
        options.AddOperationTransformer(
            (operation, _, _) =>
            {
                if (operation.Tags?.Any(own => own.Name == tag) == true)
                {
                    operation.Summary += " (Python service)";
                    operation.Description =
                        $"For clients of the Python service. New clients use {successor}. {operation.Description}".TrimEnd();
                }

                return Task.CompletedTask;
            }
        );

    /// <param name="credentials">The security scheme that is preselected on the page; null when the API has none.</param>
    public static void MapApiDescription(this WebApplication app, string title, string? credentials = null)
    {
        app.MapOpenApi().ForManagement(isPublicByDefault: true);
        if (!app.Environment.IsDevelopment())
            return;

        // Disables all online services of Scalar, so that the page sends no data to them.
        app.MapScalarApiReference(page =>
            page.WithTitle(title)
                .AddPreferredSecuritySchemes(credentials is null ? [] : [credentials])
                .DisableDefaultFonts()
                .DisableAgent()
                .DisableMcp()
                .DisableTelemetry()
                .HideClientButton()
                .HideDeveloperTools()
        );
    }
}
