using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the filter of the shop as a visitor uses it.</summary>
public sealed class FilterFormTests(StorefrontFixture shop) : IClassFixture<StorefrontFixture>
{
    [Fact]
    public async Task A_visitor_narrows_and_widens_a_list_on_a_phone_without_scripts()
    {
        await AddProductsAsync();
        await using var tab = await shop.OpenAsync(new TabOptions { Script = false, Width = 390 });
        var chosen = tab.Page.Locator(".chosen bdi");
        var count = tab.Page.Locator(".title > .muted");
        await tab.GoAsync("/?attribute=Condition:Good");

        // Further values keep the ticks, and Enter in a field doesn't ask for them.
        await tab.Page.Locator(".filter summary").PressAsync("Enter");
        await Expect(tab.Page.Locator("[value^='Designer:']")).ToHaveCountAsync(8);
        await tab.Field("Teak (30)").PressAsync("Space");
        await tab.Button("Show more").ClickAsync();
        await Expect(tab.Page.Locator("[value^='Designer:']")).ToHaveCountAsync(15);
        await tab.Field("Up to").FillAsync("5.500");
        await tab.Field("Up to").PressAsync("Enter");
        await Expect(count).ToHaveTextAsync("27 products, page 1 of 2");

        await tab.Link("Next page").ClickAsync();
        await tab.Page.Locator(".like button").First.ClickAsync();
        await Expect(tab.Page.Locator(".like [aria-pressed=true]")).ToHaveCountAsync(1);
        await Expect(count).ToHaveTextAsync("27 products, page 2 of 2");
        await tab.Page.ClickAsync(".sort summary");
        await tab.Link("Lowest price").ClickAsync();
        await tab.Link("Tables").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Tables");
        await tab.Page.FillAsync("#q", "lamp");
        await tab.Page.PressAsync("#q", "Enter");
        await Expect(chosen).ToHaveTextAsync(["Tables", "Condition: Good", "Material: Teak", "Up to €5,500"]);
        await Expect(tab.Page.Locator(".empty h2")).ToHaveTextAsync("Nothing found");

        await tab.Link("Look in all categories").ClickAsync();
        await Expect(count).ToHaveTextAsync("9 products");
        await tab.Link("Remove filter: Material: Teak").ClickAsync();
        await Expect(chosen).ToHaveTextAsync(["Condition: Good", "Up to €5,500"]);
        await Expect(count).ToHaveTextAsync("18 products");

        await AssertAccessibleAsync(
            new TabOptions
            {
                Width = 320,
                Dark = true,
                Language = "de",
            }
        );
        await AssertAccessibleAsync(new TabOptions());
    }

    private async Task AssertAccessibleAsync(TabOptions options)
    {
        await using var tab = await shop.OpenAsync(options);
        await tab.GoAsync("/?attribute=Material:Teak&available=true&expand=Designer");
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Page.Keyboard.PressAsync("Escape");
        await Expect(tab.Page.Locator(".filter form")).ToBeHiddenAsync();

        // The form doesn't stay in front of what has the focus.
        await tab.Page.Locator(".filter summary").PressAsync("Enter");
        await tab.Page.Locator(".filter .apply button").PressAsync("Tab");
        await Expect(tab.Page.Locator(".filter form")).ToBeHiddenAsync();

        await tab.Page.Locator(".products h2").First.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(tab.Page.Locator(".attributes tr")).ToHaveCountAsync(3);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        tab.AssertNoErrors();
    }

    private async Task AddProductsAsync()
    {
        await shop.SetIdentityAsync(new("Atelier Nord", "EUR") { Attributes = [new("Condition", IsFilter: false)] });
        for (var number = 1; number <= 60; number++)
        {
            var kind = number % 3 == 0 ? "Lamp" : "Table";
            string[] values = ["Condition:Good", number % 2 == 0 ? "Material:Teak" : "Material:Oak", $"Designer:Studio {number % 30}"];
            await shop.AddAsync(
                $"{kind} {number}",
                details: new()
                {
                    Category = $"{kind}s",
                    Price = 100 * number,
                    Attributes = AttributeFilter.Parse(values)!.Chosen,
                }
            );
        }
    }
}
