using System.Net;
using System.Text;
using Admin.Data.Actions;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Products.ImportSteps;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Tests that a confirmation saves the plan of its preview, whatever happens between the two.</summary>
[Trait("Category", "BothServers")]
public sealed class ConfirmationTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Outdated = "Nothing was imported, because products or choices have changed";

    private readonly string _word = "w" + Guid.NewGuid().ToString("N");

    [Fact]
    public async Task A_product_that_was_hidden_after_the_preview_is_not_published_unseen()
    {
        var (mug, cup) = (await AddAsync("mug"), await AddAsync("cup"));
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var preview = await PreviewAsync(visitor, $"id,visible,price\n{mug},true,12\n{cup},true,10");
        await ChangeAsync(cup, content => content, isHidden: true);

        var second = await ConfirmAsync(visitor, preview);

        Assert.Contains(Outdated, second, StringComparison.Ordinal);
        Assert.Contains("Becomes visible", second, StringComparison.Ordinal);
        Assert.Equal([(10m, false), (10m, true)], (await ReadAsync()).Select(product => (product.Price!.Value, product.IsHidden)));
        Assert.Null(await ConfirmAsync(visitor, second!));
        Assert.Equal([(12m, false), (10m, false)], (await ReadAsync()).Select(product => (product.Price!.Value, product.IsHidden)));
    }

    [Fact]
    public async Task A_change_of_another_field_does_not_outdate_the_preview()
    {
        var mug = await AddAsync("mug");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var preview = await PreviewAsync(visitor, $"id,price\n{mug},12");
        await ChangeAsync(mug, content => content with { Image = "/new" });

        Assert.Null(await ConfirmAsync(visitor, preview));

        Assert.Equal([(12m, "/new")], (await ReadAsync()).Select(product => (product.Price!.Value, product.Image)));
    }

    [Fact]
    public async Task A_choice_that_was_changed_in_the_page_gets_its_preview_first()
    {
        await AddAsync("mug");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var preview = await PreviewAsync(visitor, $"Name,Price\n{_word} mug,12");

        var second = await ConfirmAsync(visitor, preview, ("shown", "true"), ("existing", "add"));

        Assert.Contains("1 to add", second, StringComparison.Ordinal);
        Assert.Single(await ReadAsync());
    }

    [Theory]
    [InlineData("update", 300)]
    [InlineData("add", 301)]
    public async Task Two_confirmations_at_once_add_each_product_once(string existing, int count)
    {
        await AddAsync("0");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var text = "Name,Price\n" + string.Concat(Enumerable.Range(0, 300).Select(number => $"{_word} {number},5\n"));
        using var shown = await visitor.PostAsync(ImportSteps.Import, ("text", text), ("existing", existing));
        var preview = await shown.Content.ReadAsStringAsync();

        var pages = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => ConfirmAsync(visitor, preview, ("existing", existing))));

        Assert.Equal(count, (await ReadAsync()).Count);
        Assert.Equal(2, pages.Count(page => page?.Contains(Outdated, StringComparison.Ordinal) == true));
    }

    [Fact]
    public async Task An_import_saves_its_whole_plan_or_nothing_beside_concurrent_edits()
    {
        var random = new Random(51);
        int[] ids = [await AddAsync("a"), await AddAsync("b"), await AddAsync("c"), await AddAsync("d")];
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        for (var round = 1; round <= 20; round++)
        {
            var before = await ReadAsync();
            var planned = before.Where((_, index) => index == round % ids.Length || random.Next(2) == 0).ToList();
            var price = 100m + round;
            var rows = before.Select(product =>
                $"{product.Id},{!product.IsHidden},{(planned.Contains(product) ? price : product.Price)}\n"
            );
            var preview = await PreviewAsync(visitor, "id,visible,price\n" + string.Concat(rows));
            var (edited, kind) = (before[random.Next(ids.Length)], random.Next(3));
            var start = await dashboard.QueryAsync(db => db.ProductHistory.MaxAsync(entry => entry.Id));

            // The edit begins after a random number of queries, so it arrives at different stages of the import.
            var confirmation = ConfirmAsync(visitor, preview);
            for (var query = random.Next(12); query > 0; query--)
                await ReadAsync();
            await ChangeAsync(
                edited.Id,
                content => kind == 0 ? WithPrice(content, 500m + round) : content with { Image = $"/{round}" },
                kind == 1 ? !edited.IsHidden : null
            );
            var isSaved = await confirmation is null;

            var saved = await ReadImportedChangesAsync(ids, start, visitor.User!.UserName!);
            Assert.Equal(isSaved ? planned.Select(product => (product.Id, product.Price, (decimal?)price)) : [], saved);
        }
    }

    [Fact]
    public async Task A_second_import_waits_and_the_first_shows_its_progress()
    {
        var locked = await AddAsync("last");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await ImportAsync(
            visitor,
            Encoding.UTF8.GetBytes("Name\n" + string.Concat(Enumerable.Range(0, 250).Select(number => $"{_word} {number}\n")))
        );
        var products = await ReadAsync();
        var preview = await PreviewAsync(visitor, "id,price\n" + string.Concat(products.Select(product => $"{product.Id},7\n")));
        var other = await PreviewAsync(visitor, $"id,price\n{locked},8");
        using var colleague = await dashboard.VisitAsSuperuserAsync();
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<Admin.Data.AdminDbContext>();
        Task<string?> first = null!;
        Task<string?> second = null!;

        await db
            .Database.CreateExecutionStrategy()
            .ExecuteAsync(async () =>
            {
                await using var transaction = await db.Database.BeginTransactionAsync();
                await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = {products[^1].Id} FOR UPDATE");
                first = ConfirmAsync(visitor, preview, ("action-id", "first"));
                await Eventually.IsTrueAsync(
                    async () => await ReadProgressAsync(visitor, "first") == new ActionProgress(250, 251),
                    "the import waits"
                );
                Assert.Null(await ReadProgressAsync(colleague, "first"));
                second = ConfirmAsync(visitor, other, ("action-id", "second"));
                await Eventually.IsTrueAsync(
                    async () => await ReadProgressAsync(visitor, "second") == new ActionProgress(0, 0),
                    "the second import has begun"
                );
            });

        Assert.Null(await first);
        Assert.True((await ReadProgressAsync(visitor, "first"))!.IsFinished);
        Assert.Contains("<del>7.00</del> <ins>8.00</ins>", await second, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stored_handle_finds_its_product_also_after_a_restore()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        const string Header = "Handle,Title,Variant SKU,Image Src\n";
        await ImportAsync(visitor, Encoding.UTF8.GetBytes($"{Header}{_word}-bowl,{_word} bowl,{_word}1,/a"));
        int[] ids = [Assert.Single(await ReadAsync()).Id];
        await dashboard.WithAsync(services => services.GetRequiredService<ProductBatches>().DeleteAsync(ids, "ann", default));
        await dashboard.WithAsync(services => services.GetRequiredService<ProductBatches>().RestoreAsync(ids, "ann", default));

        await ImportAsync(visitor, Encoding.UTF8.GetBytes($"{Header}{_word}-bowl,{_word} dish,{_word}2,/b"));

        Assert.Equal([(ids[0], $"{_word}2")], (await ReadAsync()).Select(product => (product.Id, product.Sku!)));
    }

    [Fact]
    public async Task A_SKU_without_its_zeros_finds_the_stored_one()
    {
        var digits = $"{Random.Shared.NextInt64(1_000_000_000, 9_000_000_000)}";
        var jar = await AddAsync("jar");
        await ChangeAsync(jar, content => ProductMembers.Sku.Write(content, "00" + digits));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        await ImportAsync(visitor, Encoding.UTF8.GetBytes($"SKU,Price\n{digits},4.50"));

        Assert.Equal([("00" + digits, 4.5m)], (await ReadAsync()).Select(product => (product.Sku!, product.Price!.Value)));
    }

    [Fact]
    public async Task A_program_learns_which_value_has_stopped_its_import()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var response = await visitor.PostAsync(
            ImportSteps.Import,
            ("text", $"Name,Price\n{_word},free"),
            ("apply", "true"),
            ("existing", "update")
        );

        Assert.Contains("Line 2: Price: ", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Empty(await ReadAsync());
    }

    [Fact]
    public async Task The_form_warns_about_another_currency()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var response = await visitor.PostAsync("/admin/products/add", ("title", _word), ("image", "/i"), ("price", "1980 JPY"));

        Assert.Contains(
            "The currency is JPY",
            await visitor.ReadAsync(response.Headers.Location!.OriginalString),
            StringComparison.Ordinal
        );
    }

    private static ProductContent WithPrice(ProductContent content, decimal price) =>
        content with
        {
            Details = content.Details with { Price = price },
        };

    /// <summary>Returns the page that appears instead of the result; null if the import was saved.</summary>
    private static async Task<string?> ConfirmAsync(Visitor visitor, string preview, params (string, string)[] choices)
    {
        using var response = await visitor.PostAsync(
            ImportSteps.Import,
            [("previewed", Previewed(preview)), ("apply", "true"), .. choices]
        );
        if (response.StatusCode == HttpStatusCode.Found)
            return null;

        return WebUtility.HtmlDecode(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
    }

    private static async Task<ActionProgress?> ReadProgressAsync(Visitor visitor, string form)
    {
        using var response = await visitor.GetAsync($"/admin/progress/form?id={form}");
        return response.StatusCode == HttpStatusCode.NoContent ? null : await response.Content.ReadFromJsonAsync<ActionProgress>();
    }

    /// <summary>Returns the old and new prices that a user has saved, and checks that the user has changed nothing else.</summary>
    private async Task<List<(int Id, decimal? Old, decimal? New)>> ReadImportedChangesAsync(int[] ids, long after, string actor)
    {
        var history = await dashboard.QueryAsync(db =>
            db.ProductHistory.Where(entry => ids.Contains(entry.ProductId))
                .OrderBy(entry => entry.ProductId)
                .ThenBy(entry => entry.Version)
                .ToListAsync()
        );
        var changes = history
            .Zip(history.Skip(1), (old, entry) => (Old: old, New: entry))
            .Where(pair => pair.New.Id > after && pair.New.Actor == actor)
            .ToList();
        Assert.All(changes, pair => Assert.Equal((pair.Old.Image, pair.Old.Hidden), (pair.New.Image, pair.New.Hidden)));
        return changes.ConvertAll(pair => (pair.New.ProductId, pair.Old.Price, pair.New.Price));
    }

    private async Task<int> AddAsync(string name)
    {
        var id = 0;
        await dashboard.WithAsync(async services =>
            id = (
                await services
                    .GetRequiredService<ProductStore>()
                    .CreateAsync(WithPrice(new($"{_word} {name}", "/i"), 10), 0, "seed", default)
            ).Id
        );
        return id;
    }

    private Task ChangeAsync(int id, ProductPatch patch, bool? isHidden = null) =>
        dashboard.WithAsync(services =>
            services.GetRequiredService<ProductStore>().UpdateAsync(id, new(patch, "colleague") { IsHidden = isHidden }, null, default)
        );

    private Task<List<Product>> ReadAsync() =>
        dashboard.QueryAsync(db =>
            db.Products.Where(product => product.Title.StartsWith(_word)).OrderBy(product => product.Id).ToListAsync()
        );
}
