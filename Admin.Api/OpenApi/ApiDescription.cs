using Microsoft.OpenApi;

namespace Admin.Api.OpenApi;

internal static class ApiDescription
{
    private const string Introduction = """
        Manage the products of the shop. Each change is recorded in the history and reaches the shop a moment later.

        Use `/api/v2` for new clients:

        - **Authenticate** with `Authorization: Bearer <token>`. Create the token in the dashboard, under **Users → API tokens**.
        - **Synchronize** from another system with `PATCH` and `PUT /api/v2/products/by-sku/{sku}`, which are safe to repeat.
        - **Follow changes**, including deletions, with `GET /api/v2/changes` or with webhooks.
        - **Read lists** page by page: pass `next` of a page as `after`.
        - **Errors** are RFC 9457 problem details, with invalid fields in `errors`.

        `docs/integrate/examples.md` in the repository has complete examples, and `docs/asyncapi.yaml` describes the events in RabbitMQ.
        """;

    private static readonly string[] MediaTypes = [CompactJson.MediaType, "application/x-www-form-urlencoded", "multipart/form-data"];

    internal static void AddApiDescription(this WebApplicationBuilder builder) =>
        builder.Services.AddOpenApi(options =>
        {
            options.Describe(
                "Admin API",
                Introduction,
                ("Products v2", "Products with all their fields, and the list of their changes."),
                ("Insights", "What visitors of the shop view, click, like and search for."),
                ("Pictures", "Pictures for products."),
                ("Products", "The routes of the Python service. They neither show nor change the optional fields of a product."),
                ("Users", "The random user of the Python service, who owns its likes.")
            );
            options.MarkAsPythonPair("Products", "`/api/v2/products`");
            options.MarkAsPythonPair("Users", "the shoppers of the Main API");
            options.AddDocumentTransformer(
                (document, _, _) =>
                {
                    document.AddComponent(
                        TokenHandler.Bearer,
                        new OpenApiSecurityScheme
                        {
                            Type = SecuritySchemeType.Http,
                            Scheme = "bearer",
                            Description =
                                "An API token. Create it in the dashboard under /admin/tokens. "
                                + $"Writes require the scope {Scopes.WriteProducts}, and reads of /api/v2 that or {Scopes.ReadProducts}. "
                                + "In Development, programs on the same machine need no token.",
                        }
                    );
                    return Task.CompletedTask;
                }
            );
            options.AddDocumentTransformer(WebhookDescription.AddAsync);
            // Problem details are the alternative format of all errors.
            options.AddOperationTransformer(
                async (operation, context, _) =>
                {
                    if (operation.Tags?.Any(tag => tag.Name == ApiDescriptionExtensions.StatusTag) == true)
                        return;

                    var problem = await context.ReferToAsync<HttpValidationProblemDetails>();
                    foreach (var (_, response) in (operation.Responses ?? []).Where(response => response.Key[0] >= '4'))
                        response.Content?[CompactJson.ProblemMediaType] = new OpenApiMediaType { Schema = problem };
                }
            );
        });

    /// <summary>Describes a body that the handler reads itself. It can have one of three media types.</summary>
    internal static RouteHandlerBuilder DescribeBody<TBody>(this RouteHandlerBuilder route, TBody example)
        where TBody : notnull =>
        route
            .DescribeBodyErrors()
            .AddOpenApiOperationTransformer(
                async (operation, context, _) =>
                {
                    var body = new OpenApiMediaType
                    {
                        Schema = await context.ReferToAsync<TBody>(),
                        Example = RouteDescriptionExtensions.CreateExample(example),
                    };
                    operation.RequestBody = new OpenApiRequestBody
                    {
                        Required = true,
                        Content = MediaTypes.ToDictionary(type => type, IOpenApiMediaType (_) => body),
                    };
                }
            );

    /// <summary>Describes the upload of a picture as a form field or as the whole body.</summary>
    internal static RouteHandlerBuilder DescribePicture(this RouteHandlerBuilder route) =>
        route
            .DescribeBodyErrors()
            .Produces<DetailBody>(StatusCodes.Status422UnprocessableEntity)
            .Produces<DetailBody>(StatusCodes.Status503ServiceUnavailable)
            .DescribeRetryAfter(StatusCodes.Status503ServiceUnavailable)
            .AddOpenApiOperationTransformer(
                (operation, _, _) =>
                {
                    var file = new OpenApiSchema { Type = JsonSchemaType.String, Format = "binary" };
                    var form = new OpenApiSchema
                    {
                        Type = JsonSchemaType.Object,
                        Properties = new Dictionary<string, IOpenApiSchema> { ["file"] = file },
                        Required = new HashSet<string> { "file" },
                    };
                    operation.RequestBody = new OpenApiRequestBody
                    {
                        Required = true,
                        Content = new Dictionary<string, IOpenApiMediaType>
                        {
                            // Without an encoding, Kiota generates a method that can't send the form.
                            ["multipart/form-data"] = new OpenApiMediaType
                            {
                                Schema = form,
                                Encoding = new Dictionary<string, OpenApiEncoding> { ["file"] = new() { ContentType = "image/*" } },
                            },
                            ["application/octet-stream"] = new OpenApiMediaType { Schema = file },
                        },
                    };
                    return Task.CompletedTask;
                }
            );

    /// <summary>Describes a write to an existing product.</summary>
    internal static RouteHandlerBuilder DescribeCondition(this RouteHandlerBuilder route) =>
        route
            .Produces<ErrorBody>(StatusCodes.Status404NotFound)
            .Produces<DetailBody>(StatusCodes.Status412PreconditionFailed)
            .DescribeIfMatch();

    internal static RouteHandlerBuilder DescribeIfMatch(this RouteHandlerBuilder route) =>
        route.DescribeRequestHeader("If-Match", "The ETag that you have read. The status is 412 if the product has changed since.");

    private static RouteHandlerBuilder DescribeBodyErrors(this RouteHandlerBuilder route) =>
        route
            .Produces<Dictionary<string, string[]>>(StatusCodes.Status400BadRequest)
            .Produces<DetailBody>(StatusCodes.Status413PayloadTooLarge)
            .Produces<DetailBody>(StatusCodes.Status415UnsupportedMediaType);
}
