using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>Runs generated sequences of an owner's actions through the dashboard's forms. <c>FUZZ_SEED</c> gives others.</summary>
public sealed class OwnerSequenceTests(SequenceFixture platform) : IClassFixture<SequenceFixture>
{
    private const int Count = 8;
    private const int Length = 36;

    private static readonly OwnerAction[][] Sequences = OwnerActions.Generator.Array[Length].Draw(Count);

    public static TheoryData<int> Numbers => [.. Enumerable.Range(0, Count)];

    [Theory]
    [MemberData(nameof(Numbers))]
    public async Task Admin_and_the_shop_equal_the_model(int sequence)
    {
        var model = new ShopModel();
        using var visitor = await platform.Catalogue.Dashboard.VisitAsSuperuserAsync();
        var owner = new OwnerActions(new OwnerBrowser(visitor, platform.Catalogue.Scenario.AdminDatabase), model, platform);
        await platform.EmptyAsync();
        List<string> log = [];
        foreach (var action in Sequences[sequence])
        {
            log.Add($"Step {model.Step}: {action}");
            var failure = await Record.ExceptionAsync(async () =>
            {
                await owner.RunAsync(action);
                var expected = Describe(model);
                log.AddRange(expected.Except(log).ToList());
                AssertSame(expected, await platform.ReadAdminAsync(model.Ids.First()));
                await owner.Deals.AssertSameAsync();
                Assert.Equal(model.Menu.Arrange(model.Categories.InUse), await ReadOrderAsync(visitor));
                var hasRenamed = model.Changes[^1].Rename is not null && model.Changes[^1].Step == model.Step - 1;
                if (hasRenamed || model.Step % 10 == 0)
                    await AssertShopAsync(model);
            });
            Assert.True(failure is null, $"{string.Join('\n', log)}\n{failure}");
        }
    }

    private static List<string> Describe(ShopModel model) =>
        [.. model.Products.Select(product => $"#{product.Key} version {model.GetVersions(product.Key).Count}: {product.Value}")];

    private static void AssertSame(List<string> expected, List<string> actual) =>
        Assert.True(
            expected.SequenceEqual(actual),
            $"Missing:\n{string.Join('\n', expected.Except(actual))}\nUnexpected:\n{string.Join('\n', actual.Except(expected))}"
        );

    private static async Task<IEnumerable<string>> ReadOrderAsync(Visitor visitor) =>
        PageForm.Parse(await visitor.ReadAsync("/admin/front/categories")).QuerySelectorAll("li .name").Select(name => name.TextContent);

    /// <summary>The shop has the visible products and the order of their categories, and the former addresses of these still lead to them.</summary>
    private async Task AssertShopAsync(ShopModel model)
    {
        var visible = model.Products.Values.Where(piece => piece["visible"] == "true").Select(piece => piece["category"]);
        var menu = model.Menu.Arrange(model.Categories.InUse.Intersect(visible));
        await Eventually
            .GetAsync(platform.ReadShopCategoriesAsync, menu.SequenceEqual)
            .WithOutputOnTimeoutAsync(() => $"Expected categories: {string.Join(", ", menu)}");

        var addresses = model.Categories.Former.Select(name => (name, Target: model.Menu.FindTarget(name)));
        foreach (var (address, category) in addresses.Where(address => menu.Contains(address.Target)).Prepend(("", "")))
        {
            var expected = model
                .Products.Where(product => product.Value["visible"] == "true" && (category == "" || product.Value["category"] == category))
                .Select(product =>
                    $"#{product.Key}: {(product.Value["availability"] == "sold-out" ? product.Value.With("price", "") : product.Value)}"
                )
                .ToList();
            await Eventually
                .GetAsync(() => platform.ReadShopAsync(model.Ids.First(), address), expected.SequenceEqual)
                .WithOutputOnTimeoutAsync(() => $"Expected in the category \"{address}\":\n{string.Join('\n', expected)}");
        }
    }
}
