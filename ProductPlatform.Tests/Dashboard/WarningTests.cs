using System.Text;
using Admin.Data.Consistency;
using Admin.Data.Products;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.Dashboard;

public sealed class WarningTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_overview_names_the_products_and_the_next_step_in_the_language_of_the_user()
    {
        var stuck = await AddAsync("Buffet <teck>");
        var ahead = await AddAsync("Lampe");
        var travelling = await AddAsync("Tapis");
        await dashboard.QueryAsync(async db =>
        {
            var now = DateTime.UtcNow;
            db.Add(new StuckMessage("main", now, now.AddHours(1), stuck, "error 1242"));
            await db.SaveChangesAsync();
            Difference[] open =
            [
                new(SubjectKind.Product, ahead, DifferenceCause.MainIsAhead, 1, now, null),
                new(SubjectKind.Product, travelling, DifferenceCause.InTransit, 1, now, null),
            ];
            var store = new ConsistencyStore(db, TimeProvider.System);
            var round = Guid.NewGuid();
            await store.ClaimAsync(round, TimeSpan.FromHours(1), default);
            return await store.SaveAsync(round, new RoundResult("{}", open, 1, "Main has changes."), TimeSpan.FromHours(1), default);
        });
        using var owner = await dashboard.VisitAsSuperuserAsync();
        using var watcher = await dashboard.VisitAsync("deadletters.view");
        owner.Http.DefaultRequestHeaders.Add("Accept-Language", "fr");

        var page = await ReadAsync(owner, "/admin");

        var links = page.QuerySelectorAll(".attention a[href*=products]").Select(link => (link.TextContent, link.GetAttribute("href")));
        Assert.Equal([("Buffet <teck>", $"/admin/products/{stuck}"), ("Lampe", $"/admin/products/{ahead}")], links.Order());
        var warnings = page.QuerySelector(".attention")!.TextContent;
        Assert.Matches("la boutique ne peut pas encore l’appliquer.*exploitant du serveur", warnings);
        Assert.Contains("version plus récente", warnings, StringComparison.Ordinal);
        Assert.Contains("error 1242", warnings, StringComparison.Ordinal);
        Assert.All(page.QuerySelectorAll("main [lang=en]"), english => Assert.NotNull(english.Closest("details:not([open])")));
        Assert.DoesNotContain("Lampe", await watcher.ReadAsync("/admin"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_menu_has_failed_messages_only_if_there_are_some_and_each_names_its_product()
    {
        var id = await AddAsync("Oak bench");
        var user = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        async Task<IDocument> ReadAfterStartAsync(string path)
        {
            await using var app = dashboard.Start();
            using var visitor = app.NewVisitor(user);
            await visitor.SignInAsync(user.UserName!, TestPassword.Text);
            return await ReadAsync(visitor, path);
        }

        const string entry = ".side a[href$=deadletters]";
        Assert.Null((await ReadAfterStartAsync("/admin/account")).QuerySelector(entry));

        await using var connection = await new ConnectionFactory { Uri = new Uri(dashboard.Broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
        (string Type, string Body)[] letters =
        [
            ("product_updated", $$"""{"id":{{id}},"title":7}"""),
            ("product_deleted", $"{id}"),
            ("product_created", "no json"),
            ("page_changed", $$"""{"id":{{id}}}"""),
        ];
        foreach (var (type, body) in letters)
        {
            var properties = new BasicProperties { MessageId = type, Type = type };
            await channel.BasicPublishAsync("", "main.dead", mandatory: true, properties, Encoding.UTF8.GetBytes(body));
        }

        Assert.NotNull((await ReadAfterStartAsync("/admin/account")).QuerySelector(entry));
        using var owner = await dashboard.VisitAsync(user);
        var list = await ReadAsync(owner, "/admin/deadletters");
        var letter = await ReadAsync(owner, "/admin/deadletters/letter?queue=main&id=product_updated");
        var product = $"a[href='/admin/products/{id}']";
        Assert.Equal(
            ["Oak bench", "Oak bench", null, null],
            list.QuerySelectorAll("td.event").Select(cell => cell.QuerySelector(product)?.TextContent)
        );
        Assert.Equal("A product was changed", letter.QuerySelector("h1")!.TextContent);
        Assert.Equal("Oak bench", letter.QuerySelector(product)!.TextContent);
        Assert.All([list, letter], page =>
            Assert.Contains("“Replay” first", page.QuerySelector("#advice")!.TextContent, StringComparison.Ordinal)
        );
    }

    private static async Task<IDocument> ReadAsync(Visitor visitor, string path) =>
        await new HtmlParser().ParseDocumentAsync(await visitor.ReadAsync(path));

    private async Task<int> AddAsync(string title)
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        return (await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new(title, "a.png"), 0, "test", default)).Id;
    }
}
