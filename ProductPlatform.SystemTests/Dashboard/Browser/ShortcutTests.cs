using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests keyboard shortcuts.</summary>
public sealed class ShortcutTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task Shortcuts_with_a_single_key_can_be_disabled()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await tab.Page.Locator(".top summary").ClickAsync();
        await tab.Button("Keyboard shortcuts ?").ClickAsync();
        await Expect(tab.Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
        await tab.Page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Checkbox).UncheckAsync();
        await tab.AssertAccessibleAsync();
        await tab.Button("Close").ClickAsync();
        await tab.Page.Keyboard.PressAsync("g");
        await tab.Page.Keyboard.PressAsync("?");
        await Expect(tab.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        await Expect(tab.Heading).ToHaveTextAsync("Products");
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData("ы", "KeyS", true, "/admin/products/{product}", "h1", "changed")]
    [InlineData("л", "KeyK", true, "/admin/products", "dialog[open]", "")]
    [InlineData("κ", "KeyK", true, "/admin/products", "dialog[open]", "")]
    [InlineData("ע", "KeyG", false, "/admin/products", "h1", "Overview")]
    [InlineData("ื", "KeyN", false, "/admin/products", "h1", "Add product")]
    public async Task Shortcuts_work_in_keyboard_layouts_without_Latin_letters(
        string key,
        string code,
        bool control,
        string path,
        string selector,
        string expected
    )
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync(path.Replace("{product}", $"{product.Id}", StringComparison.Ordinal));
        if (path.EndsWith("{product}", StringComparison.Ordinal))
            await tab.Page.FillAsync("#main [name=title]", expected = $"{product.Title} changed");
        await tab.PressAsync(key, code, control);
        if (expected.EndsWith("changed", StringComparison.Ordinal))
            await Expect(tab.Message).ToContainTextAsync(expected);
        else
            await Expect(tab.Page.Locator(selector)).ToContainTextAsync(expected);
        tab.AssertNoErrors();
    }

    /// <summary>With an input method editor, Enter and the arrow keys select a suggestion.</summary>
    [Fact]
    public async Task The_keys_of_an_input_method_editor_are_ignored()
    {
        const string field = ".finder input";
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await tab.Page.Keyboard.PressAsync("Control+k");
        await tab.Page.Locator(field).FocusAsync();
        await tab.Page.Keyboard.TypeAsync("o");
        await Expect(tab.Page.Locator(".finder .found a").First).ToBeVisibleAsync();

        var taken = await tab.Page.EvaluateAsync<string[]>(
            """
            selector => ['ArrowDown', 'Enter', 'Escape'].filter(key => {
                const field = document.querySelector(selector);
                const event = new KeyboardEvent('keydown', { key, keyCode: 229, isComposing: true, bubbles: true, cancelable: true });
                return !field.dispatchEvent(event) || document.activeElement !== field || field.value !== 'o';
            })
            """,
            field
        );

        Assert.Empty(taken);
        await tab.Page.Keyboard.TypeAsync("v");
        await Expect(tab.Page.Locator(field)).ToHaveValueAsync("ov");
        await Expect(tab.Heading).ToHaveTextAsync("Products");
    }
}
