using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.AppHost.Browser;

/// <summary>Follows a maker from an empty shop in Production to the enquiry of a visitor, and to its trace in Insights.</summary>
public sealed partial class MakerJourneyTests : IDisposable
{
    /// <summary>The browser has no mail program, so the page records the link instead.</summary>
    private const string RecordMail = """
        addEventListener('click', event => {
            if (event.target.protocol !== 'mailto:') return;
            event.preventDefault();
            window.mail = decodeURIComponent(event.target.href);
        });
        """;

    private static readonly string[] Pieces =
        "Kännchen,Große Schüssel,Teller,Vase Skåne,Krug,Café cup,Übertopf,Butter dish,Kachel,Lamp,Salz & Pfeffer,Tray,Ölflasche,Bell,Löffel".Split(
            ','
        );

    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-").FullName;
    private readonly Uri _admin = new($"http://localhost:{LoopbackPort.Find()}");
    private readonly Uri _shop = new($"http://localhost:{LoopbackPort.Find()}");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_maker_gets_from_photos_to_an_enquiry_and_sees_where_it_came_from()
    {
        await using var chrome = await Chrome.StartAsync(_admin, "/admin/icon.svg");
        await using var platform = PlatformProcess.Start(
            new() { ["APPDATA"] = _folder, ["Parameters__admin-password"] = null },
            [
                "--production",
                $"--DataDirectory={_folder}/data",
                $"--Ports:AdminApi={_admin.Port}",
                $"--Ports:MainApi={_shop.Port}",
                $"--Ports:Dashboard={LoopbackPort.Find()}",
            ]
        );
        await platform.WaitUntilReadyAsync();
        await using var maker = await chrome.OpenOtherAsync(_admin, TabOptions.Usual);
        await using var visitor = await chrome.OpenOtherAsync(_shop, TabOptions.Usual with { Width = 390 });
        await maker.GoAsync(SignInLink.Match(platform.Output).Value);
        await Expect(maker.Page.Locator(".next-steps .mark:not(.done)")).ToHaveCountAsync(6);

        await NameShopAsync(maker);
        await AddPiecesAsync(maker);
        await maker.Link("Tell visitors how to buy or ask").ClickAsync();
        await maker.Field("Email address").FillAsync("\u202Akontakt@keramik-kuhn.example\u202C");
        await maker.Button("Save").ClickAsync();
        await Expect(maker.Page.Locator(".next-steps .done")).ToHaveCountAsync(3);
        await WaitForShopAsync(visitor, "/", "15 products");
        await WaitForShopAsync(visitor, "/products/1", "kontakt@keramik-kuhn.example");
        await TryOwnShopAsync(maker);

        await AskAsync(visitor);

        await Eventually.IsTrueAsync(
            async () =>
            {
                await maker.GoAsync("/admin/likes");
                var totals = await maker.Page.Locator(".metrics h2").AllTextContentsAsync();
                return totals is ["1 view", "1 like", "2 clicks"] && await maker.Page.Locator(".sources li").CountAsync() > 0;
            },
            "Insights has the arrival, view, like and clicks of the visitor, and none of the maker"
        );
        await Expect(maker.Page.Locator(".sources li")).ToHaveTextAsync(["social.example 1"]);
        await Expect(maker.Page.Locator(".ranking tbody tr").First).ToHaveTextAsync("Kännchen 1 1 2");
    }

    private static async Task NameShopAsync(Tab maker)
    {
        await maker.Link("Name the shop").ClickAsync();
        await maker.Page.FillAsync("[name=name]", "Töpferei Käthe Kuhn");
        await maker.Field("Note on prices").FillAsync("inkl. MwSt.");
        await maker.Button("Save").ClickAsync();
        await Expect(maker.Message).ToContainTextAsync("The shop was changed.");
        await maker.GoAsync("/admin");
    }

    private static async Task AddPiecesAsync(Tab maker)
    {
        await maker.Link("Add photos of your work").ClickAsync();
        await Expect(maker.Page.Locator("form.live")).ToBeVisibleAsync();
        var names = Pieces.SelectMany(piece => new[] { $"{piece}-1.png", $"{piece}-2.png", $"{piece}-3.png" });
        await maker.Page.SetInputFilesAsync(
            "[name=files]",
            names.Select(
                (name, index) =>
                    new FilePayload
                    {
                        Name = name,
                        MimeType = "image/png",
                        Buffer = TestPictures.Png(60, 40, index * 0x050301),
                    }
            )
        );
        await maker.Field("Price (USD) Kännchen-1.png").FocusAsync();
        foreach (var price in Enumerable.Range(10, Pieces.Length))
        {
            await maker.Page.Keyboard.InsertTextAsync($"{price}");
            await maker.Page.Keyboard.PressAsync("Enter");
        }

        await maker.Button("Publish").ClickAsync();
        // The form waits for its 45 uploads, which take longer than one action.
        await Expect(maker.Message)
            .ToContainTextAsync("15 products were added.", new() { Timeout = 5 * (float)Eventually.Timeout.TotalMilliseconds });
        await maker.GoAsync("/admin");
    }

    /// <summary>These requests run no scripts, so they don't count.</summary>
    private static Task WaitForShopAsync(Tab visitor, string path, string text) =>
        Eventually.IsTrueAsync(
            async () => (await (await visitor.Http.GetAsync(path)).TextAsync()).Contains(text, StringComparison.Ordinal),
            $"the shop shows '{text}'"
        );

    private static async Task TryOwnShopAsync(Tab maker)
    {
        await maker.AddInitScriptAsync(RecordMail);
        await maker.GoAsync("/admin/products/1");
        await maker.Link("View in shop").ClickAsync();
        await Expect(maker.Page.Locator("html")).ToHaveAttributeAsync("data-own-visit", "");
        await maker.Link("Ask about this").ClickAsync();
    }

    private async Task AskAsync(Tab visitor)
    {
        await visitor.AddInitScriptAsync(RecordMail);
        await visitor.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await visitor.Page.GotoAsync("/products/1", new() { Referer = "http://www.social.example/posts/7" });
        await Expect(visitor.Page.Locator(".thumbnails a")).ToHaveCountAsync(3);
        await Expect(visitor.Page.Locator(".about :is(.price, .price-note)")).ToHaveTextAsync(["US$10", "inkl. MwSt."]);
        Assert.Equal(0, await visitor.MeasureLayoutShiftAsync());
        Assert.EndsWith(
            "-small.webp",
            await visitor.Page.Locator(".slides img").First.EvaluateAsync<string>("image => image.currentSrc"),
            StringComparison.Ordinal
        );
        await visitor.AssertAccessibleAsync();
        await visitor.Link("Ask about this").ClickAsync();
        Assert.Equal(
            $"mailto:kontakt@keramik-kuhn.example?subject=Kännchen&body={_shop}products/1",
            await visitor.Page.EvaluateAsync<string>("mail")
        );
        await visitor.Button("Copy").ClickAsync();
        await Expect(visitor.Page.Locator(".contact [role=status]")).ToHaveTextAsync("Copied.");
        Assert.Equal("kontakt@keramik-kuhn.example", await visitor.Page.EvaluateAsync<string>("navigator.clipboard.readText()"));

        await visitor.Button("Like Kännchen").ClickAsync();
        await visitor.Button("Like Löffel").ClickAsync();
        await Expect(visitor.Page.Locator("#heart-count")).ToHaveTextAsync("2");
        await visitor.Link("My likes").ClickAsync();
        await Expect(visitor.Heading).ToHaveTextAsync("My likes");
        await visitor.WaitForLoadAsync();
        await visitor.Button("Liked Löffel").ClickAsync();
        await Expect(visitor.Page.Locator("#heart-count")).ToHaveTextAsync("1");
        await visitor.Link("Ask about these").ClickAsync();
        Assert.Equal(
            $"mailto:kontakt@keramik-kuhn.example?subject=My likes&body=Kännchen: {_shop}products/1",
            await visitor.Page.EvaluateAsync<string>("mail")
        );
        await visitor.AssertAccessibleAsync();
    }

    [GeneratedRegex(@"/admin/welcome\?key=\w+")]
    private static partial Regex SignInLink { get; }
}
