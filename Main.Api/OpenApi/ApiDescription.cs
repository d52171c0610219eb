namespace Main.Api.OpenApi;

internal static class ApiDescription
{
    private const string Introduction = """
        Read the products of the shop and like them. Changes made in the dashboard or the Admin API arrive here a moment later.

        Use `/storefront/v1` for new clients:

        - **Build a front end** with the routes under Storefront. They need no credentials, and browsers can call them from any site.
        - **Store the likes of your own users** with the routes under Shoppers. Your server calls them with a key of `Storefront:ApiKeys`.
        - **Read lists** page by page: pass `next` of a page as `after`.
        - **Errors** are RFC 9457 problem details, with invalid arguments in `errors`.

        `docs/integrate/examples.md` in the repository has complete examples, and `docs/asyncapi.yaml` describes the events in RabbitMQ.
        """;

    internal static void AddApiDescription(this WebApplicationBuilder builder) =>
        builder.Services.AddOpenApi(options =>
        {
            options.Describe(
                "Main API",
                Introduction,
                ("Storefront", "The shop's settings, its text pages, and the visible products with all their fields and likes."),
                ("Shoppers", "Likes of another site's users. `reference` is that site's ID of the user. All requests are safe to repeat."),
                ("Products", "The product list of the Python service, with titles and images only."),
                ("Likes", "The like of the Python service, which belongs to a random user.")
            );
            options.MarkAsPythonPair("Products", "`/storefront/v1/products`");
            options.MarkAsPythonPair("Likes", "`/storefront/v1/shoppers`");
        });
}
