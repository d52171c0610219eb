using CliWrap;
using CliWrap.Buffered;
using OpenQA.Selenium;
using OpenQA.Selenium.Interactions;
using OpenQA.Selenium.Remote;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebKit;

/// <summary>Safari's engine in a narrow window on a display of its own. Playwright can't drive the WebKit of a distribution.</summary>
internal sealed class WebKitBrowser : IAsyncDisposable
{
    private readonly Stack<ChildProcess> _programs = [];
    private readonly Uri _address;
    private RemoteWebDriver? _driver;

    private WebKitBrowser(Uri address) => _address = address;

    /// <summary>A temporary folder, which is also the browser's home.</summary>
    internal string Folder { get; } = Directory.CreateTempSubdirectory("productplatform-").FullName;

    private RemoteWebDriver Driver => _driver ?? throw new InvalidOperationException("The browser has not started.");

    internal static async Task<WebKitBrowser> StartAsync(Uri address)
    {
        var browser = new WebKitBrowser(address);
        try
        {
            await browser.LaunchAsync();
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    internal Task GoAsync(string path) => Driver.Navigate().GoToUrlAsync(new Uri(_address, path));

    internal Task BackAsync() => Driver.Navigate().BackAsync();

    internal Task ReloadAsync() => Driver.Navigate().RefreshAsync();

    internal async Task ClickAsync(string selector)
    {
        var element = await FindAsync(selector);
        // The bar with the Save button covers the lower edge of the window.
        Run("arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' })", element);
        element.Click();
    }

    /// <summary>Clicks a field and types where the browser has put the caret.</summary>
    internal async Task TypeAsync(string selector, string text)
    {
        await ClickAsync(selector);
        new Actions(Driver).SendKeys(text).Perform();
    }

    internal async Task ChooseFilesAsync(string selector, params string[] paths) =>
        (await FindAsync(selector)).SendKeys(string.Join('\n', paths));

    internal Task ExpectTextAsync(string selector, string text) =>
        Eventually.GetAsync(() => ReadAsync(selector, "textContent"), shown => shown?.Contains(text, StringComparison.Ordinal) == true);

    internal Task ExpectValueAsync(string selector, string value) =>
        Eventually.GetAsync(() => ReadAsync(selector, "value"), shown => shown == value);

    /// <summary>Waits until a tap on the middle of an element would reach it, or no longer would.</summary>
    internal Task ExpectReachableAsync(string selector, bool isReachable = true)
    {
        const string Script = """
            const element = document.querySelector(arguments[0]), box = element.getBoundingClientRect();
            return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
            """;
        return Eventually.IsTrueAsync(
            () => Task.FromResult(Run(Script, selector) is true == isReachable),
            $"{selector} is {(isReachable ? "reachable" : "out of reach")}"
        );
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            _driver?.Dispose();
        }
        finally
        {
            while (_programs.TryPop(out var program))
                await program.DisposeAsync();
            Directory.Delete(Folder, recursive: true);
        }
    }

    private object? Run(string script, params object[] arguments) => Driver.ExecuteScript(script, arguments);

    private Task<string?> ReadAsync(string selector, string property) =>
        Task.FromResult(Run("return document.querySelector(arguments[0])?.[arguments[1]]", selector, property) as string);

    private async Task<IWebElement> FindAsync(string selector)
    {
        const string Script = "return document.readyState === 'complete' && document.querySelector(arguments[0]) !== null";
        await Eventually.IsTrueAsync(() => Task.FromResult(Run(Script, selector) is true), $"the page has {selector}");
        return Driver.FindElement(By.CssSelector(selector));
    }

    private async Task LaunchAsync()
    {
        var driver = Requires.Program("WebKitWebDriver");
        var server = Requires.Program("Xvfb");
        var xdotool = Requires.Program("xdotool");

        // Xvfb chooses a free display, and writes its number when it is ready.
        var display = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        _programs.Push(
            new ChildProcess(
                Cli.Wrap(server)
                    .WithArguments(["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0", "1280x1024x24"])
                    .WithStandardOutputPipe(PipeTarget.ToDelegate(line => display.TrySetResult(line)))
            )
        );
        Dictionary<string, string?> variables = new()
        {
            ["DISPLAY"] = ":" + await display.Task.WaitAsync(Eventually.Timeout),
            ["GDK_BACKEND"] = "x11",
            ["HOME"] = Folder,
            ["LC_ALL"] = "C.UTF-8",
            ["NO_AT_BRIDGE"] = "1",
            ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1",
            ["no_proxy"] = "localhost,127.0.0.1",
        };
        var port = LoopbackPort.Find();
        _programs.Push(new ChildProcess(Cli.Wrap(driver).WithArguments([$"--port={port}"]).WithEnvironmentVariables(variables)));
        var address = new Uri($"http://127.0.0.1:{port}");
        await Eventually.IsTrueAsync(() => AnswersAsync(address), "WebKitWebDriver answers");

        _driver = new RemoteWebDriver(address, new WebKitOptions().ToCapabilities(), 2 * Eventually.Timeout);
        // The window can't be as narrow as a phone, but the pages have their layout for phones.
        _driver.Manage().Window.Size = new System.Drawing.Size(450, 900);
        // Without a window manager, the window has no focus, and its fields get no focus events.
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        await Cli.Wrap(xdotool)
            .WithArguments(["mousemove", "200", "20", "search", "--sync", "--onlyvisible", "--class", "MiniBrowser", "windowfocus"])
            .WithEnvironmentVariables(variables)
            .ExecuteBufferedAsync(timeout.Token);
        await Eventually.IsTrueAsync(() => Task.FromResult(Run("return innerWidth < 500") is true), "the window is narrow");
    }

    private static async Task<bool> AnswersAsync(Uri address)
    {
        using var http = new HttpClient();
        try
        {
            using var response = await http.GetAsync(new Uri(address, "/status"));
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private sealed class WebKitOptions : DriverOptions
    {
        public override ICapabilities ToCapabilities() => GenerateDesiredCapabilities(isSpecificationCompliant: true).AsReadOnly();
    }
}
