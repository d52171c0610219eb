using Admin.Data.Consistency;
using Admin.Data.Products;
using Admin.Data.Shop;
using Admin.Data.Webhooks;
using Admin.Worker.InternalApi;

namespace Admin.Worker.Resync;

/// <summary>The command <c>resync</c> publishes products and identity again to repair Main's database. It doesn't change likes.</summary>
internal static class ResyncCommand
{
    /// <summary>Scripts can pass this option. It has no effect, because Admin.Api corrects the addresses.</summary>
    private static readonly Option<bool> PictureAddresses = new("--picture-addresses")
    {
        Description = "Has no effect. Pictures follow the shop's address by themselves.",
    };

    internal static Command Create() =>
        new Command("resync", "Publishes all products and the shop's identity again, and deletes products in Main that Admin doesn't have.")
        {
            MainAddress.Option,
            PictureAddresses,
        }.WithAction<AdminWorker>(
            (builder, parse) => builder.AddResync(parse.GetValue(MainAddress.Option)),
            async (services, parse, cancellationToken) =>
            {
                var result = await CommandTrail.RunAsync(services, "resync", () => RunAsync(services, cancellationToken), Describe);
                await parse.InvocationConfiguration.Output.WriteLineAsync(
                    $"{Describe(result)}. Admin.Api publishes the events and Main.Worker applies them.",
                    CancellationToken.None
                );
                if (result.Hidden.Count > 0)
                {
                    await parse.InvocationConfiguration.Output.WriteLineAsync(
                        $"These products are now hidden, because the shop had removed them: {string.Join(", ", result.Hidden)}. "
                            + "You can show or delete them in the dashboard.",
                        CancellationToken.None
                    );
                }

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

    private static AuditText Describe(ResyncResult result) =>
        AuditText.FromList(AuditPhrase.Announced.With(result.Announced), AuditPhrase.AnnouncedAsDeleted.With(result.Deleted));
}
