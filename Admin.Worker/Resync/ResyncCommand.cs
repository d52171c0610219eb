using Admin.Data.Consistency;
using Admin.Data.Pictures;
using Admin.Data.Products;
using Admin.Data.Shop;
using Admin.Data.Webhooks;
using Admin.Worker.InternalApi;

namespace Admin.Worker.Resync;

/// <summary>The command <c>resync</c> publishes products and identity again to repair Main's database. It doesn't change likes.</summary>
internal static class ResyncCommand
{
    private static readonly Option<bool> UpdatesPictures = new("--picture-addresses")
    {
        Description = "First gives uploaded pictures the address in Storefront:Address. Use it after the shop has moved.",
    };

    internal static Command Create() =>
        new Command("resync", "Publishes all products and the shop's identity again, and deletes products in Main that Admin doesn't have.")
        {
            MainAddress.Option,
            UpdatesPictures,
        }.WithAction<AdminWorker>(
            (builder, parse) => builder.AddResync(parse.GetValue(MainAddress.Option)),
            async (services, parse, cancellationToken) =>
            {
                if (parse.GetValue(UpdatesPictures))
                    await UpdatePicturesAsync(services, cancellationToken);

                var result = await CommandTrail.RunAsync(services, "resync", () => RunAsync(services, cancellationToken), Describe);
                await parse.InvocationConfiguration.Output.WriteLineAsync(
                    $"{Describe(result)}. Admin.Api publishes the events and Main.Worker applies them."
                );
                return 0;
            }
        );

    internal static void AddResync(this IHostApplicationBuilder builder, Uri? mainUrl)
    {
        builder.AddMainClient(mainUrl);
        builder.Services.AddScoped<ProductResync>();
    }

    internal static async Task<ResyncResult> RunAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        // This command follows each restore, also that of a snapshot, which nothing else notices.
        await services.GetRequiredService<WebhookStore>().ResetAllAsync(cancellationToken);

        var client = services.GetRequiredService<MainClient>();
        await services.GetRequiredService<ShopStore>().ResyncAsync(await client.GetShopVersionAsync(cancellationToken), cancellationToken);

        var products = client.GetProductsAsync(cancellationToken);
        var main = await products.ToDictionaryAsync(product => product.Id, cancellationToken: cancellationToken);
        var result = await services.GetRequiredService<ProductResync>().RunAsync(main, cancellationToken);

        // These events can be lost too, and they aren't in the list of changes.
        await services.GetRequiredService<ConsistencyStore>().RequestCompletePassAsync(cancellationToken);
        return result;
    }

    private static Task UpdatePicturesAsync(IServiceProvider services, CancellationToken cancellationToken) =>
        services.GetRequiredService<IConfiguration>()["Storefront:Address"] is { Length: > 0 } shop
            ? ActivatorUtilities.CreateInstance<PictureAddresses>(services).UpdateAsync(shop, cancellationToken)
            : throw new InvalidOperationException("The address of the shop is missing. Set Storefront__Address.");

    private static AuditText Describe(ResyncResult result) =>
        AuditText.FromList(AuditPhrase.Announced.With(result.Announced), AuditPhrase.AnnouncedAsDeleted.With(result.Deleted));
}
