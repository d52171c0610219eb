using Admin.Data.Webhooks;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Admin.Api.OpenApi;

/// <summary>Describes the requests that Admin.Worker sends.</summary>
internal static class WebhookDescription
{
    private static readonly (string Name, string Description)[] Headers =
    [
        ("webhook-id", "The same in each attempt of an event."),
        ("webhook-timestamp", "The time of this attempt, in Unix seconds."),
        ("webhook-signature", "`v1,` and the HMAC-SHA256 in Base64. While a secret is replaced, a space separates two of them."),
    ];

    internal static async Task AddAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var product = await ReferToAsync(typeof(ProductEventData));
        var empty = new OpenApiSchema { Type = JsonSchemaType.Object };
        (string Type, string Summary, IOpenApiSchema Data)[] events =
        [
            .. WebhookTypes.ByKind.Values.Select(type => (type, $"A product was {type.Split('.')[1]}", product)),
            (WebhookTypes.LikesChanged, "The likes of a product have changed", await ReferToAsync(typeof(LikesEventData))),
            (WebhookTypes.Reset, "Events are missing, so read all products again", empty),
            (WebhookTypes.Test, "An administrator has sent a test", empty),
        ];
        document.Webhooks = events.ToDictionary(
            sent => sent.Type,
            IOpenApiPathItem (sent) =>
                new OpenApiPathItem { Operations = new() { [HttpMethod.Post] = Describe(sent.Type, sent.Summary, sent.Data) } }
        );

        async Task<IOpenApiSchema> ReferToAsync(Type type)
        {
            var schema = await context.GetOrCreateSchemaAsync(type, cancellationToken: cancellationToken);
            if (schema.Properties!.TryGetValue("product", out var inline))
            {
                schema.Properties["product"] = new OpenApiSchema
                {
                    OneOf =
                    [
                        new OpenApiSchema { Type = JsonSchemaType.Null },
                        new OpenApiSchemaReference(nameof(ProductResponse), document),
                    ],
                    Description = inline.Description,
                };
            }

            document.AddComponent(type.Name, schema);
            return new OpenApiSchemaReference(type.Name, document);
        }
    }

    private static OpenApiOperation Describe(string type, string summary, IOpenApiSchema data) =>
        new()
        {
            OperationId = type,
            Summary = summary,
            Description = "Signed by Standard Webhooks 1.0. Add endpoints in the dashboard, under /admin/webhooks.",
            Parameters =
            [
                .. Headers.Select(header => new OpenApiParameter
                {
                    Name = header.Name,
                    In = ParameterLocation.Header,
                    Required = true,
                    Description = header.Description,
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                }),
            ],
            RequestBody = new OpenApiRequestBody
            {
                Required = true,
                Content = new Dictionary<string, IOpenApiMediaType>
                {
                    [CompactJson.MediaType] = new OpenApiMediaType { Schema = DescribeBody(type, data) },
                },
            },
            Responses = new()
            {
                ["2XX"] = new OpenApiResponse { Description = "The event is delivered." },
                ["410"] = new OpenApiResponse { Description = "The endpoint is paused." },
                ["default"] = new OpenApiResponse { Description = "The event is sent again, and later ones wait." },
            },
        };

    private static OpenApiSchema DescribeBody(string type, IOpenApiSchema data) =>
        new()
        {
            Type = JsonSchemaType.Object,
            Required = new HashSet<string> { "type", "timestamp", "data" },
            Properties = new Dictionary<string, IOpenApiSchema>
            {
                ["type"] = new OpenApiSchema { Type = JsonSchemaType.String, Const = type },
                ["timestamp"] = new OpenApiSchema { Type = JsonSchemaType.String, Format = "date-time" },
                ["data"] = data,
            },
        };
}
