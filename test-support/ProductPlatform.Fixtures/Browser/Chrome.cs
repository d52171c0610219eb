using System.Collections.Concurrent;
using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>The options of a tab.</summary>
internal sealed record TabOptions
{
    internal const int Height = 900;

    /// <summary>The options of most tests, without a session.</summary>
    internal static readonly TabOptions Usual = new() { Person = null };

    /// <summary>The name and permissions of the user; null without a session.</summary>
    public string? Person { get; init; } = TestSignIn.Superuser;

    public bool Script { get; init; } = true;

    public bool Dark { get; init; }

    public bool HasTouch { get; init; }

    public int Width { get; init; } = 1280;

    public int PixelDensity { get; init; } = 1;

    public string Zone { get; init; } = "UTC";

    /// <summary>The preferred language of the browser.</summary>
    public string Language { get; init; } = "en-GB";
}

/// <summary>
/// The tabs of one application in the installed Chromium. All tests share one process. A tab that a test has closed is reused without its
/// cookies and storage, because a new profile costs more than most pages.
/// </summary>
internal sealed class Chrome : IAsyncDisposable
{
    // The timeout is long, because many servers run on the same machine.
    private static readonly float TimeoutMilliseconds = (float)Eventually.Timeout.TotalMilliseconds;

    private static readonly Lazy<Task<(IPlaywright Playwright, IBrowser Browser)>> Shared = new(LaunchAsync);

    private readonly IBrowser _browser;
    private readonly Uri _address;
    private readonly string _icon;
    private readonly ConcurrentDictionary<TabOptions, ConcurrentBag<Tab>> _closed = new();

    private Chrome(IBrowser browser, Uri address, string icon) => (_browser, _address, _icon) = (browser, address, icon);

    /// <param name="icon">The path of a small file with the security headers of the pages. Other headers would require another process.</param>
    internal static async Task<Chrome> StartAsync(Uri address, string icon) => new((await Shared.Value).Browser, address, icon);

    /// <summary>Stops the process after the last test.</summary>
    internal static async Task StopSharedAsync()
    {
        if (!Shared.IsValueCreated || Shared.Value.IsFaulted)
            return;
        var (playwright, browser) = await Shared.Value;
        await browser.DisposeAsync();
        playwright.Dispose();
    }

    internal async Task<Tab> OpenAsync(TabOptions options)
    {
        var profile = options with { Person = null };
        if (!_closed.TryGetValue(profile, out var closed) || !closed.TryTake(out var tab))
            tab = await OpenAsync(_address, profile, async tab => await CloseAsync(tab, profile));
        if (options.Person is not null)
        {
            await tab.Page.Context.AddCookiesAsync([
                new Cookie
                {
                    Name = TestSignIn.Cookie,
                    Value = options.Person,
                    Url = _address.ToString(),
                },
            ]);
        }

        return tab;
    }

    /// <summary>Opens a tab with another application. It is not reused.</summary>
    internal Task<Tab> OpenOtherAsync(Uri address, TabOptions options) =>
        OpenAsync(address, options, async tab => await tab.Page.Context.DisposeAsync());

    private async Task<Tab> OpenAsync(Uri address, TabOptions options, Func<Tab, Task> closeAsync)
    {
        var context = await _browser.NewContextAsync(
            new BrowserNewContextOptions
            {
                BaseURL = address.ToString().TrimEnd('/'),
                JavaScriptEnabled = options.Script,
                ColorScheme = options.Dark ? ColorScheme.Dark : ColorScheme.Light,
                ViewportSize = new ViewportSize { Width = options.Width, Height = TabOptions.Height },
                DeviceScaleFactor = options.PixelDensity,
                HasTouch = options.HasTouch,
                TimezoneId = options.Zone,
                Locale = options.Language,
                // The shop doesn't count the visits of "HeadlessChrome".
                UserAgent =
                    $"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/{_browser.Version} Safari/537.36",
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        context.SetDefaultTimeout(TimeoutMilliseconds);
        return new Tab(await context.NewPageAsync(), closeAsync);
    }

    /// <summary>Keeps tabs with the usual options, which most tests have.</summary>
    private async Task CloseAsync(Tab tab, TabOptions profile)
    {
        if (profile with { Script = true, Language = TabOptions.Usual.Language } == TabOptions.Usual && await tab.TryResetAsync(_icon))
            _closed.GetOrAdd(profile, _ => []).Add(tab);
        else
            await tab.Page.Context.DisposeAsync();
    }

    private static async Task<(IPlaywright Playwright, IBrowser Browser)> LaunchAsync()
    {
        var program = Requires.Chromium();
        Assertions.SetDefaultExpectTimeout(TimeoutMilliseconds);
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(
            new BrowserTypeLaunchOptions
            {
                ExecutablePath = program,
                // Chromium's sandbox doesn't work for root, the usual user in containers.
                Args = ["--no-sandbox", "--disable-dev-shm-usage"],
            }
        );
        return (playwright, browser);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var tab in _closed.Values.SelectMany(tabs => tabs))
            await tab.Page.Context.DisposeAsync();
    }
}
