using System.Collections.Concurrent;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>A browser tab. It records errors of the page.</summary>
internal sealed class Tab : IAsyncDisposable
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    /// <summary>
    /// Runs axe. The package Deque.AxeCore.Playwright opens another page for each run to combine the results of frames, which our pages
    /// don't have.
    /// </summary>
    private const string RunAxe = """
        options => axe.run({ ...options, resultTypes: ["violations"] }).then(result => result.violations
            .map(({ id, help, nodes }) => `${id}: ${help} at ${nodes.slice(0, 3).map(node => node.html).join(", ")}`))
        """;

    private readonly Func<Tab, Task> _closeAsync;
    private readonly ConcurrentQueue<string> _errors = new();
    private bool _isReusable = true;

    /// <summary>Whether the tab shows the page on which it waits for the next test. The errors of that page belong to no test.</summary>
    private volatile bool _isIdle;

    /// <param name="closeAsync">Disposes the tab or keeps it for another test.</param>
    internal Tab(IPage page, Func<Tab, Task> closeAsync)
    {
        (Page, _closeAsync) = (page, closeAsync);
        page.FrameNavigated += (_, _) => _isIdle = false;
        page.Console += (_, message) =>
            Add(message.Type == "error" && !IsProgress(message.Location), $"console: {message.Text} ({message.Location})");
        page.PageError += (_, error) => Add(true, $"script: {error}");
        page.Response += (_, response) =>
            Add(
                response.Status >= 400 && !response.Request.IsNavigationRequest && !IsProgress(response.Url),
                $"{response.Status} {response.Url}"
            );
        // The browser aborts open requests when the user leaves the page, such as those of lazy images. Filters abort their request when
        // the user types more. The redirect of a request for like counts fails after the session has ended.
        page.RequestFailed += (_, request) =>
            Add(
                !(request.RedirectedFrom ?? request).Url.Contains("/admin/likes/live", StringComparison.Ordinal)
                    && !IsProgress((request.RedirectedFrom ?? request).Url)
                    && !request.IsNavigationRequest
                    && request.Failure != "net::ERR_ABORTED",
                $"failed: {request.Url} ({request.Failure})"
            );

        // A form or the next page asks for its progress, also one that ends the session or finds no database.
        static bool IsProgress(string url) => url.Contains("/admin/progress/form", StringComparison.Ordinal);
    }

    internal IPage Page { get; }

    internal IAPIRequestContext Http => Page.Context.APIRequest;

    /// <summary>The message at the top of the page.</summary>
    internal ILocator Message => Page.Locator(".flash.error, .flash:not(.error) > p");

    /// <summary>Saves a new object and follows the link to it.</summary>
    internal async Task SaveAndOpenAsync()
    {
        await Button("Save").ClickAsync();
        await Message.GetByRole(AriaRole.Link).ClickAsync();
    }

    internal ILocator Heading => Page.Locator("h1");

    internal Task GoAsync(string path) => Page.GotoAsync(path);

    internal Task WaitForLoadAsync() => Page.WaitForLoadAsync();

    internal ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = name, Exact = true });

    internal ILocator Link(string name) => Page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = name, Exact = true });

    internal ILocator Field(string label) => Page.GetByLabel(label, new PageGetByLabelOptions { Exact = false });

    /// <summary>Presses a key with the given key and code values, as in any keyboard layout.</summary>
    internal async Task PressAsync(string key, string code, bool control)
    {
        var session = await Page.Context.NewCDPSessionAsync(Page);
        var arguments = new Dictionary<string, object>
        {
            ["type"] = "keyDown",
            ["key"] = key,
            ["code"] = code,
            ["modifiers"] = control ? 2 : 0,
            ["windowsVirtualKeyCode"] = (int)code[^1],
        };
        await session.SendAsync("Input.dispatchKeyEvent", arguments);
        arguments["type"] = "keyUp";
        await session.SendAsync("Input.dispatchKeyEvent", arguments);
    }

    /// <summary>Sets the font size in the browser settings in pixels. The default is 16.</summary>
    internal async Task SetFontSizeAsync(int size)
    {
        _isReusable = false;
        var session = await Page.Context.NewCDPSessionAsync(Page);
        await session.SendAsync(
            "Page.setFontSizes",
            new Dictionary<string, object>
            {
                ["fontSizes"] = new Dictionary<string, object> { ["standard"] = size, ["fixed"] = size },
            }
        );
    }

    /// <summary>Asserts that there were no failed requests, script errors or errors on the console.</summary>
    /// <remarks>Assert.Empty would shorten the messages.</remarks>
    internal void AssertNoErrors() => Assert.True(_errors.IsEmpty, $"The browser has reported errors:\n{string.Join('\n', _errors)}");

    /// <summary>Asserts that axe finds no accessibility problem. It requires a tab with scripts enabled.</summary>
    internal Task AssertAccessibleAsync() => AssertAccessibleAsync(new { });

    /// <summary>Asserts that the contrast is sufficient.</summary>
    internal Task AssertReadableAsync() =>
        AssertAccessibleAsync(new { runOnly = new { type = "rule", values = new[] { "color-contrast" } } });

    private async Task AssertAccessibleAsync(object options)
    {
        if (!await Page.EvaluateAsync<bool>("'axe' in window"))
            await Page.EvaluateAsync(Axe);
        Assert.Empty(await Page.EvaluateAsync<string[]>(RunAxe, options));
    }

    /// <summary>Returns the Cumulative Layout Shift of the page since it was opened.</summary>
    internal Task<double> MeasureLayoutShiftAsync() =>
        Page.EvaluateAsync<double>(
            """
            () => new Promise(resolve => {
                let shift = 0;
                const observer = new PerformanceObserver(list => list.getEntries().forEach(entry => shift += entry.value));
                observer.observe({ type: "layout-shift", buffered: true });
                requestAnimationFrame(() => requestAnimationFrame(() => resolve(shift)));
            })
            """
        );

    /// <summary>Asserts that no element is wider than the window.</summary>
    internal async Task AssertFitsAsync() =>
        Assert.Empty(
            await Page.EvaluateAsync<string[]>(
                """
                () => document.documentElement.scrollWidth <= innerWidth ? [] : [...document.querySelectorAll('body *')]
                    .filter(element => element.getBoundingClientRect().right > innerWidth)
                    .map(element => `wider than the window: ${element.outerHTML.slice(0, 150)}`)
                """
            )
        );

    /// <summary>Runs a script before those of each page.</summary>
    internal Task AddInitScriptAsync(string script)
    {
        _isReusable = false;
        return Page.AddInitScriptAsync(script);
    }

    /// <summary>Removes the features that did not exist in 2022.</summary>
    internal Task UseOldBrowserAsync()
    {
        _isReusable = false;
        return OldBrowser.UseAsync(Page);
    }

    /// <summary>Restores the state of a new tab. Returns false if this is not possible.</summary>
    internal async Task<bool> TryResetAsync(string icon)
    {
        if (!_isReusable || Page.IsClosed || Page.Context.Pages.Count != 1)
            return false;
        await Page.UnrouteAllAsync();
        // Pages may write to the storage when the user leaves them.
        await Page.GotoAsync(icon);
        _isIdle = true;
        await Page.EvaluateAsync("() => { localStorage.clear(); sessionStorage.clear(); }");
        await Page.Context.ClearCookiesAsync();
        await Page.Context.ClearPermissionsAsync();
        await Page.Mouse.MoveAsync(-1, -1);
        await Page.SetViewportSizeAsync(TabOptions.Usual.Width, TabOptions.Height);
        await Page.EmulateMediaAsync(
            new()
            {
                ColorScheme = ColorScheme.Light,
                ForcedColors = ForcedColors.None,
                Media = Media.Null,
            }
        );
        _errors.Clear();
        return true;
    }

    public async ValueTask DisposeAsync() => await _closeAsync(this);

    private void Add(bool isError, string error)
    {
        if (isError && !_isIdle)
            _errors.Enqueue($"{error} on {Page.Url}");
    }
}
