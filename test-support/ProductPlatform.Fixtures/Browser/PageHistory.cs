using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>
/// The browser's buttons Reload, Back and Forward. Chromium refuses them with "Not attached to an active page" while it replaces one page
/// with the next, which can outlast a click on a link.
/// </summary>
internal static class PageHistory
{
    /// <summary>Waits until the current page has loaded. Playwright's own wait misses a load that ends while the wait begins.</summary>
    internal static Task WaitForLoadAsync(this IPage page) =>
        Eventually.IsTrueAsync(() => page.EvaluateAsync<bool>("document.readyState === 'complete'"), "the page has loaded");

#pragma warning disable RS0030 // These methods replace the banned ones.
    internal static async Task ReloadWhenLoadedAsync(this IPage page)
    {
        await page.WaitForLoadAsync();
        await page.ReloadAsync();
    }

    internal static async Task GoBackWhenLoadedAsync(this IPage page)
    {
        await page.WaitForLoadAsync();
        await page.GoBackAsync();
    }

    internal static async Task GoForwardWhenLoadedAsync(this IPage page)
    {
        await page.WaitForLoadAsync();
        await page.GoForwardAsync();
    }
#pragma warning restore RS0030
}
