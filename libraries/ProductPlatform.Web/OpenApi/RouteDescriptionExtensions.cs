using System.Text.Json.Nodes;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace ProductPlatform.Web.OpenApi;

/// <summary>Adds the headers, parameters and examples that the OpenAPI document can't derive from the handlers.</summary>
public static class RouteDescriptionExtensions
{
    private const string Tag = "\"3-12\"";

    /// <summary>Describes the query parameters of a list, and the Link header.</summary>
    public static RouteHandlerBuilder DescribePage(this RouteHandlerBuilder route) =>
        route
            .DescribeParameter("limit", "The size of a page, from 1 to 1000. The Link header has the address of the next page.", 100)
            .DescribeParameter("after", "Only ids greater than this one.", 0)
            .DescribeResponseHeader(
                "Link",
                "Leads to the next page, if there is one.",
                "<https://shop.example/products?limit=5&after=5>; rel=\"next\"",
                200
            );

    /// <summary>Describes the ETag header of the response and the If-None-Match header of the request.</summary>
    public static RouteHandlerBuilder DescribeEntityTag(
        this RouteHandlerBuilder route,
        string description = "Identifies the current state."
    ) =>
        route
            .Produces(StatusCodes.Status304NotModified)
            .DescribeResponseHeader("ETag", description, Tag, 200, 304)
            .DescribeRequestHeader("If-None-Match", "The ETag of an earlier response. The status is 304 if nothing has changed.");

    public static RouteHandlerBuilder DescribeRetryAfter(this RouteHandlerBuilder route, params int[] statuses) =>
        route.DescribeResponseHeader("Retry-After", "The number of seconds to wait before the next attempt.", 5, statuses);

    /// <param name="example">A string or an integer.</param>
    public static RouteHandlerBuilder DescribeResponseHeader(
        this RouteHandlerBuilder route,
        string name,
        string description,
        JsonNode example,
        params int[] statuses
    ) =>
        route.Describe(operation =>
        {
            foreach (var status in statuses)
            {
                var response = (OpenApiResponse)operation.Responses![$"{status}"];
                response.Headers ??= new Dictionary<string, IOpenApiHeader>();
                response.Headers[name] = new OpenApiHeader
                {
                    Description = description,
                    Schema = example.GetValueKind() == JsonValueKind.Number ? new() { Type = JsonSchemaType.Integer } : TextSchema,
                    Example = example,
                };
            }
        });

    /// <summary>Describes a JSON response by an example, which also determines its type.</summary>
    public static RouteHandlerBuilder ProducesExample<TBody>(this RouteHandlerBuilder route, int status, TBody example)
        where TBody : notnull => route.Produces<TBody>(status).DescribeExample(status, example);

    public static RouteHandlerBuilder DescribeExample(this RouteHandlerBuilder route, int status, object body) =>
        route.Describe(operation =>
        {
            var json = operation
                .Responses![$"{status}"]
                .Content!.Single(type => type.Key is CompactJson.MediaType or CompactJson.ProblemMediaType);
            ((OpenApiMediaType)json.Value).Example = CreateExample(body);
        });

    public static JsonNode? CreateExample(object body) => JsonSerializer.SerializeToNode(body, CompactJson.Options);

    /// <summary>Returns a reference to a schema. Client generators would create a separate type for each inline schema.</summary>
    public static async Task<IOpenApiSchema> ReferToAsync<T>(this OpenApiOperationTransformerContext context)
    {
        var (document, name) = (context.Document!, typeof(T).Name);
        if (document.Components?.Schemas?.ContainsKey(name) != true)
            document.AddComponent(name, await context.GetOrCreateSchemaAsync(typeof(T)));
        return new OpenApiSchemaReference(name, document);
    }

    internal static OpenApiSchema IntegerSchema => new() { Type = JsonSchemaType.Integer, Format = "int32" };

    private static OpenApiSchema TextSchema => new() { Type = JsonSchemaType.String };

    public static RouteHandlerBuilder DescribeRequestHeader(this RouteHandlerBuilder route, string name, string description) =>
        route.DescribeParameter(name, description, Tag, ParameterLocation.Header);

    /// <summary>Describes an optional parameter of the query. It is a string, unless the example has another type.</summary>
    public static RouteHandlerBuilder DescribeParameter(
        this RouteHandlerBuilder route,
        string name,
        string description,
        JsonNode? example = null,
        ParameterLocation location = ParameterLocation.Query
    ) =>
        route.Describe(operation =>
            (operation.Parameters ??= []).Add(
                new OpenApiParameter
                {
                    Name = name,
                    In = location,
                    Description = description,
                    Schema = example?.GetValueKind() switch
                    {
                        JsonValueKind.Number => IntegerSchema,
                        JsonValueKind.True => new OpenApiSchema { Type = JsonSchemaType.Boolean },
                        _ => TextSchema,
                    },
                    Example = example,
                }
            )
        );

    private static RouteHandlerBuilder Describe(this RouteHandlerBuilder route, Action<OpenApiOperation> describe) =>
        route.AddOpenApiOperationTransformer(
            (operation, _, _) =>
            {
                describe(operation);
                return Task.CompletedTask;
            }
        );
}
