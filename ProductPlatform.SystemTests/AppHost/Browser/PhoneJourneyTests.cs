using System.Text.RegularExpressions;
using ProductPlatform.Hosting;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.AppHost.Browser;

/// <summary>Follows a German maker with a phone from an empty shop in Production to the enquiry of a visitor.</summary>
public sealed partial class PhoneJourneyTests : IDisposable
{
    private const string Announcement = "Töpfermarkt am 3. und 4. Mai auf dem Kollwitzplatz";

    private static readonly TabOptions Phone = TabOptions.Usual with { Width = 390, Language = "de-DE", Zone = "Europe/Zurich" };

    private static readonly (string Title, string Drawing, string Category)[] Pieces =
    [
        .. from glaze in "Seladon,Salbei,Tenmoku,Nebelgrau,Ocker".Split(',')
        from form in new (string Name, string Drawing, string Category)[]
        {
            ("Becher", "mug", ""),
            ("Kännchen", "teapot", ""),
            ("Übertopf", "plant", "Wohnen"),
        }
        select ($"{form.Name} {glaze}", form.Drawing, form.Category),
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-").FullName;
    private readonly Uri _admin = new($"http://localhost:{LoopbackPort.Find()}");
    private readonly Uri _shop = new($"http://localhost:{LoopbackPort.Find()}");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_maker_makes_the_shop_her_own_from_a_phone_and_gets_an_enquiry()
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
        await using var maker = await chrome.OpenOtherAsync(_admin, Phone);
        await maker.GoAsync(SignInLink.Match(platform.Output).Value);

        await SetUpAsync(maker);
        await AddPiecesAsync(maker);
        await KeepListAsync(maker);
        await WritePagesAsync(maker);
        await ArrangeFrontAsync(maker);

        await using var visitor = await chrome.OpenOtherAsync(_shop, Phone);
        await VisitAsync(visitor);
        await CheckOtherReadersAsync();
    }

    private static async Task SetUpAsync(Tab maker)
    {
        await Expect(maker.Page.Locator(".question :checked")).ToHaveTextAsync(["Deutsch", "Deutschland", "Euro (€)", "Europe/Zurich"]);
        await maker.CheckNewPageAsync("question");
        await maker.Field("Land").SelectOptionAsync("CH");
        await Expect(maker.Field("Währung")).ToHaveValueAsync("CHF");
        await maker.Field("Land").SelectOptionAsync("DE");
        await SubmitAsync(maker, "Stimmt so");
        await maker.Link("Besuchern sagen, wie sie kaufen oder fragen").ClickAsync();
        await maker.Page.FillAsync("#id_address", "030 23125000");
        await SubmitAsync(maker);
        await maker.Link("Dem Shop einen Namen geben").ClickAsync();
        await maker.Page.FillAsync("#id_name", "Tonwerk Keramik");
        await SubmitAsync(maker);
        await maker.CheckNewPageAsync("settings");
    }

    private static async Task AddPiecesAsync(Tab maker)
    {
        await maker.GoAsync("/admin");
        await maker.Link("Fotos Ihrer Arbeiten hinzufügen").ClickAsync();
        await Expect(maker.Page.Locator("form.live")).ToBeVisibleAsync();
        var photos = Enumerable
            .Range(0, 45)
            .Select(index => maker.TakePhotoAsync(4101 + index, Pieces[index / 3].Drawing, index % 3 * 90 + index));
        await maker.Page.SetInputFilesAsync("[name=files]", await Task.WhenAll(photos));
        await Uploads.SelectAsync(maker, "IMG_4101.jpg", "IMG_4102.jpg", "IMG_4103.jpg");
        await maker.CheckPageAsync("photos-selected");
        Assert.InRange((await maker.Page.Locator(".photo-cards").BoundingBoxAsync())!.Height, 1, 700);
        await maker.Button("Ein Produkt").ClickAsync();
        await maker.Button("Auch bei den übrigen: je 3 Fotos").ClickAsync();
        await maker.CheckPageAsync("photos-grouped");

        await maker.Field("Kategorie für alle").FillAsync("Geschirr");
        foreach (var (index, piece) in Pieces.Index())
        {
            var photo = $"IMG_{4101 + 3 * index}.jpg";
            await maker.Field($"Titel {photo}").FillAsync(piece.Title);
            await maker.Field($"Preis (EUR) {photo}").FillAsync($"{28 + index} €");
            await maker.Field($"Kategorie {photo}").FillAsync(piece.Category);
            await maker.Field($"Beschreibung {photo}").FillAsync("Steinzeug, frei gedreht.\nSpülmaschinenfest.");
        }

        await maker.CheckPageAsync("photos-fields");
        await SubmitAsync(maker, "Veröffentlichen");
        await Expect(maker.Message).ToContainTextAsync("15 Produkte wurden angelegt.");
    }

    private static async Task KeepListAsync(Tab maker)
    {
        await SubmitAsync(maker, "Ausverkauft: Kännchen Seladon");
        await Expect(maker.Page.Locator(".sold-out[aria-pressed=true]")).ToBeInViewportAsync();
        await maker.CheckNewPageAsync("list");
        await maker.Page.ClickAsync(".filter-toggle");
        await maker.Page.SelectOptionAsync("[name=state]", "sold-out");
        await Expect(maker.Page.Locator("td .main")).ToHaveTextAsync(["Kännchen Seladon"]);
        await maker.CheckPageAsync("filter");

        await maker.GoAsync("/admin/products");
        await maker.Field("Diese Seite auswählen").CheckAsync();
        await SubmitAsync(maker, "Ausgewählte ändern…");
        await maker.Page.FillAsync("#id_priceBy", "10");
        await maker.Field("Neue Preise runden").SelectOptionAsync("0.5-0");
        await maker.CheckNewPageAsync("prices");
        await SubmitAsync(maker, "Vorschau");
        await Expect(maker.Page.Locator("ins").First).ToHaveTextAsync("31,00");
        await maker.CheckNewPageAsync("prices-preview");
        await SubmitAsync(maker, "15 Produkte ändern");
        await Expect(maker.Page.Locator("tbody tr").Last).ToContainTextAsync("31 €");
        await SubmitAsync(maker, "Rückgängig machen");

        await maker.GoAsync("/admin/products/1");
        await Expect(maker.Page.Locator(".sortable")).ToBeInViewportAsync();
        await maker.CheckNewPageAsync("product-form");
    }

    private static async Task WritePagesAsync(Tab maker)
    {
        await maker.GoAsync("/admin/pages");
        await maker.Link("Datenschutzseite beginnen").ClickAsync();
        await SubmitAsync(maker);
        await Expect(maker.Page.Locator(".attention")).ToContainTextAsync("[Ihr Name");
        await maker.CheckNewPageAsync("placeholders");
        await maker.Page.FillAsync("#id_text", "Verantwortlich ist Käthe Kuhn.");
        await SubmitAsync(maker);

        await maker.Link("Seite hinzufügen").ClickAsync();
        await maker.Page.FillAsync("#id_title", "Über mich");
        await maker.Page.FillAsync("#id_text", "Seit 2011 drehe ich in einer alten Remise.");
        await maker.WaitForLoadAsync();
        await maker.Page.SetInputFilesAsync("#id_file", await maker.TakePhotoAsync(4200, "mug-glazes"));
        await Expect(maker.Page.Locator("#preview img")).ToBeVisibleAsync();
        await maker.CheckNewPageAsync("page-editor");
        await SubmitAsync(maker);
        await SubmitAsync(maker, "Über mich nach oben");
        await maker.Link("Über mich").ClickAsync();
        await SubmitAsync(maker, "Löschen");
        await maker.CheckNewPageAsync("pages");
        await SubmitAsync(maker, "Über mich wiederherstellen");
    }

    private static async Task ArrangeFrontAsync(Tab maker)
    {
        await maker.GoAsync("/admin/front/categories");
        await SubmitAsync(maker, "Wohnen nach oben");
        await Expect(maker.Button("Wohnen nach oben")).ToBeFocusedAsync();
        await maker.CheckNewPageAsync("categories");
        await maker.Link("Startseite").ClickAsync();
        await maker.Field("Titelbild").SetInputFilesAsync(await maker.TakePhotoAsync(4201, "shelf"));
        await maker
            .Field("Ein paar Sätze")
            .FillAsync(
                "Jedes Stück entsteht in meiner Werkstatt in Berlin. Die Glasuren mische ich selbst, darum gleicht keines dem anderen."
            );
        await maker.Field("Ankündigung").FillAsync(Announcement);
        await SubmitAsync(maker);
        await maker.CheckNewPageAsync("front");
    }

    private static async Task VisitAsync(Tab visitor)
    {
        await visitor.GoUntilAsync("/products/1", "28\u00a0€");
        await visitor.GoUntilAsync("/pages/ueber-mich", "Remise");
        await visitor.GoUntilAsync("/", Announcement);
        await Expect(visitor.Page.Locator(".opening img[srcset]")).ToBeVisibleAsync();
        await Expect(visitor.Page.Locator(".products li").First).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await Expect(visitor.Page.Locator(".categories a")).ToHaveTextAsync(["Alle", "Wohnen", "Geschirr"]);
        await Expect(visitor.Page.Locator("footer a")).ToHaveTextAsync(["Über mich", "Datenschutz", "Neue Produkte (RSS)"]);
        await visitor.CheckNewPageAsync("shop-home");

        await visitor.Page.ClickAsync(".page-menu summary");
        await Expect(visitor.Page.Locator(".page-menu a")).ToHaveTextAsync(["Über mich"]);
        await visitor.Page.ClickAsync(".page-menu a");
        await Expect(visitor.Page.Locator(".text-page img")).Not.ToHaveJSPropertyAsync("naturalWidth", 0);
        await visitor.CheckNewPageAsync("shop-page");

        await visitor.Page.FillAsync("#q", "Seladon");
        await SubmitAsync(visitor, "Suchen");
        await visitor.CheckNewPageAsync("shop-search");
        await visitor.Link("Becher Seladon").ClickAsync();
        await Expect(visitor.Page.Locator(".thumbnails a")).ToHaveCountAsync(3);
        await Expect(visitor.Page.Locator(".description"))
            .ToHaveTextAsync("Steinzeug, frei gedreht. Spülmaschinenfest.", new() { UseInnerText = true });
        await Expect(visitor.Link("Anfragen")).ToHaveAttributeAsync("href", "tel:+493023125000");
        await visitor.CheckNewPageAsync("shop-product");
        await visitor.Page.RunAndWaitForRequestAsync(() => visitor.Link("Anfragen").ClickAsync(), "**/visits");
    }

    /// <summary>A crawler names no language. Its page must not reach an English visitor through the cache.</summary>
    private async Task CheckOtherReadersAsync()
    {
        using var http = new HttpClient { BaseAddress = _shop };
        Assert.Contains(
            $$"""["Wohnen","Geschirr"],"priceNote":null,"language":"de","country":"DE","announcement":"{{Announcement}}","timeZone":"Europe/Zurich",""",
            Regex.Unescape(await http.GetStringAsync("/storefront/v1/shop")),
            StringComparison.Ordinal
        );
        foreach (var path in (string[])["/", "/products/1", "/products/1"])
            Assert.Contains("<html lang=\"de\"", await http.GetStringAsync(path), StringComparison.Ordinal);

        http.DefaultRequestHeaders.Add("Accept-Language", "en");
        var english = await http.GetStringAsync("/products/1");
        Assert.Contains("<html lang=\"en\"", english, StringComparison.Ordinal);
        Assert.Contains("<h1 lang=\"de\"", english, StringComparison.Ordinal);
    }

    /// <summary>Presses a button, and waits for the next page, which can have the same address.</summary>
    private static async Task SubmitAsync(Tab tab, string button = "Speichern")
    {
        await tab.Button(button).EvaluateAsync("() => document.body.dataset.left = ''");
        await tab.Button(button).ClickAsync();
        await Expect(tab.Page.Locator("body:not([data-left]) main")).ToBeVisibleAsync();
    }

    [GeneratedRegex(@"/admin/welcome\?key=\w+")]
    private static partial Regex SignInLink { get; }
}
