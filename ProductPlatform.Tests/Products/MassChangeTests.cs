using Admin.Data;
using Admin.Data.Products;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests the statements that change many products at once.</summary>
public sealed class MassChangeTests : IAsyncLifetime
{
    private const int Count = 20;
    private const int DescriptionBytes = 4000;

    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_new_price_sends_the_description_to_Admins_database_only_in_the_event()
    {
        await using var db = _scenario.OpenAdmin();
        var ids = await AddAsync(db);

        var bytes = await CountSentBytesAsync(db, () => ChangeAsync(db, ids, (content, id) => WithPrice(content, id)));

        Assert.InRange(bytes, Count * DescriptionBytes, Count * DescriptionBytes * 3 / 2);
        var entries = await db.ProductHistory.AsNoTracking().Where(entry => entry.Version == 2).OrderBy(entry => entry.Id).ToListAsync();
        Assert.Equal(ids.Select(id => WithPrice(Describe(id), id)), entries.Select(entry => entry.Content));
    }

    [Fact]
    public async Task A_new_price_sends_no_description_to_Mains_database()
    {
        await using var db = _scenario.OpenMain();
        var ids = Enumerable.Range(1, Count).ToList();
        await ApplyAsync(version: 1, Describe);

        var bytes = await CountSentBytesAsync(db, () => ApplyAsync(version: 2, id => WithPrice(Describe(id), id)));

        Assert.InRange(bytes, 1, Count * DescriptionBytes / 4);
        var products = await db.Products.AsNoTracking().OrderBy(product => product.Id).ToListAsync();
        Assert.Equal(ids.Select(id => WithPrice(Describe(id), id)), products.Select(product => product.Content));

        Task ApplyAsync(long version, Func<int, ProductContent> content) =>
            db.InTransactionAsync(
                async token =>
                {
                    var events = ids.ConvertAll(id => new ProductEvent(id, content(id), version) { Members = MemberSet.First });
                    await new ProductProjector(TimeProvider.System).HandleAsync(db, events, token);
                    return true;
                },
                default
            );
    }

    [Fact]
    public async Task Each_product_keeps_the_fields_that_only_other_products_change()
    {
        await using var db = _scenario.OpenAdmin();
        var ids = await AddAsync(db);

        await ChangeAsync(db, ids, Change);

        var products = await db.Products.AsNoTracking().OrderBy(product => product.Id).ToListAsync();
        Assert.Equal(ids.Select(id => Change(Describe(id), id)), products.Select(product => product.Content));

        static ProductContent Change(ProductContent content, int id) =>
            (id % 5) switch
            {
                0 => content with { Title = $"{{0}} 'é' \\ 🍣 {id}" },
                1 => WithPrice(content, id + 0.25m),
                2 => content with { Details = content.Details with { Description = null, Sku = null } },
                3 => content.With(Availability.Reserved),
                _ => content,
            };
    }

    [Fact]
    public async Task Products_can_take_the_SKUs_that_others_give_up()
    {
        await using var db = _scenario.OpenAdmin();
        var ids = await AddAsync(db);

        await ChangeAsync(db, ids, (content, id) => content with { Details = content.Details with { Sku = $"M{id % Count + 1}" } });

        var products = await db.Products.AsNoTracking().OrderBy(product => product.Id).ToListAsync();
        Assert.Equal(ids.Select(id => SkuKeys.From($"M{id % Count + 1}")), products.Select(product => product.SkuKey));
    }

    private static ProductContent Describe(int id) =>
        new($"Mug {id}", "i")
        {
            Details = new ProductDetails { Description = $"{id}".PadRight(DescriptionBytes, 'x'), Sku = $"M{id}" },
        };

    private static ProductContent WithPrice(ProductContent content, decimal price) =>
        content with
        {
            Details = content.Details with { Price = price },
        };

    private static async Task<List<int>> AddAsync(AdminDbContext db)
    {
        var ids = Enumerable.Range(1, Count).ToList();
        var drafts = ids.ConvertAll(id => new ImportedProduct(null, Describe(id), 0) { NewId = id });
        await new ProductImporter(db, TimeProvider.System).AddAsync(drafts, "ann", _ => { }, default);
        return ids;
    }

    private static Task<BatchChange> ChangeAsync(AdminDbContext db, List<int> ids, Func<ProductContent, int, ProductContent> change) =>
        new ProductBatches(db, TimeProvider.System).ApplyAsync(
            ids,
            product => product with { Content = change(product.Content, product.Id) },
            "ann",
            default
        );

    private static async Task<long> CountSentBytesAsync(DbContext db, Func<Task> work)
    {
        await db.Database.OpenConnectionAsync();
        var before = await ReadAsync();
        await work();
        return await ReadAsync() - before;

        async Task<long> ReadAsync() =>
            (await db.ReadRowsAsync("SHOW SESSION STATUS LIKE 'Bytes_received'", [], reader => reader.GetString(1), default))
                .Select(text => long.Parse(text, System.Globalization.CultureInfo.InvariantCulture))
                .Single();
    }
}
