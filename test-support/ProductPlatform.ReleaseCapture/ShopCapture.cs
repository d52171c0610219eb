using System.Globalization;
using System.Text.Json.Nodes;
using RabbitMQ.Client;

namespace ProductPlatform.ReleaseCapture;

/// <summary>
/// Uses a running release, and makes its backup while events wait in the queues and in both outboxes, as during an upgrade. Then it lets the
/// release apply them, and records its answers. For each new kind of stored data, add a step here or in <see cref="OwnerCapture"/>.
/// </summary>
internal sealed class ShopCapture(ReleasedPlatform platform, ReleaseFolder folder) : IDisposable
{
    private static readonly string[] ShopQuestions =
    [
        "shop /storefront/v1/products?limit=200",
        "shop /storefront/v1/filters",
        "shop /storefront/v1/shop",
        "shop /storefront/v1/pages",
    ];

    private readonly ShopClient _admin = new(platform.Admin);
    private readonly ShopClient _shop = new(platform.Shop);

    /// <summary>Makes names unique, because the shop has the data of earlier captures.</summary>
    private readonly string _release = Path.GetFileName(folder.Path);

    public void Dispose()
    {
        _admin.Dispose();
        _shop.Dispose();
    }

    public async Task RunAsync()
    {
        var owner = $"owner-{_release}";
        var token = await AddOwnerAsync(owner);
        var photo = await UploadPhotoAsync();
        var (vase, cup, plate) = (await AddAsync("Große Vase", photo), await AddAsync("Cup"), await AddAsync("Plate"));
        await RenameAsync(vase, "Vase für Łódź", photo);
        var work = new OwnerCapture(_admin, _release);
        await work.WorkAsync();
        // Main applies the events of products in order, so it then has all of them.
        await WaitUntilShownAsync(await AddAsync("Spoon"));
        await LikeAsync(vase);
        await Waiting.UntilAsync(() => IsLikedOnceAsync(vase));

        var factory = new ConnectionFactory { Uri = platform.Broker, RequestedHeartbeat = TimeSpan.Zero };
        await using var connection = await factory.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        var broker = new BrokerCapture(channel);
        var deadLetter = await CauseDeadLetterAsync(broker);

        Console.WriteLine("Publishing events while the workers are paused");
        await platform.PauseAsync(".Worker");
        await broker.ListenAsync();
        await work.ChangeManyAsync();
        await CauseEventsAsync(vase, cup, plate);
        await Waiting.UntilAsync(broker.ReceiveAsync);
        await Waiting.UntilAsync(AreOutboxesEmptyAsync);
        await broker.ReceiveAsync();
        folder.Write(ReleaseFolder.MessagesFile, new Messages(broker.Events, deadLetter));

        Console.WriteLine("Filling the outboxes while the broker is paused");
        await platform.PauseAsync("beam.smp");
        var waiting = await AddAsync("Jug in the outbox");
        await _shop.SendAsync(HttpMethod.Post, $"/products/{vase}/like");
        await platform.BackUpAsync(folder.Backup);

        Console.WriteLine("Recording the answers");
        await platform.ResumeAsync();
        await (deadLetter with { Exchange = "", RoutingKey = "main" }).PublishAsync(channel);
        await WaitUntilShownAsync(waiting);
        await WaitUntilAppliedAsync();
        await File.WriteAllBytesAsync(folder.Zip, await _admin.DownloadShopAsync());
        var answers = await AskAsync([.. await ListQuestionsAsync(photo), .. work.Questions]);

        foreach (var change in work.Undoable)
            await _admin.UndoAsync(change);
        await WaitUntilAppliedAsync();
        var afterUndo = new AfterUndo(work.Undoable, await AskAsync(ShopQuestions));
        folder.Write(ReleaseFolder.ExpectedFile, new Expected(owner, ReleasedPlatform.Password, token, answers, afterUndo));
    }

    /// <returns>The owner's API token, which never expires.</returns>
    private async Task<string> AddOwnerAsync(string name)
    {
        await platform.AddOwnerAsync(name);
        await _admin.SignInAsync(name, ReleasedPlatform.Password);
        var form = await _admin.OpenFormAsync("/admin/tokens/add", ("name", name), ("scope", "products:write"), ("days", "0"));
        var token = (await _admin.SubmitAsync(form)).QuerySelector("#token")!.TextContent;
        _admin.UseToken(token);
        return token;
    }

    private async Task<string> UploadPhotoAsync()
    {
        await using var file = typeof(ShopCapture).Assembly.GetManifestResourceStream("photo.png")!;
        using var form = new MultipartFormDataContent { { new StreamContent(file), "file", "vase.png" } };
        return (string)JsonNode.Parse(await _admin.SendAsync(HttpMethod.Post, "/api/pictures", form))!["image"]!;
    }

    /// <summary>The database refuses a valid event, so a later replay must succeed.</summary>
    private async Task<StoredMessage> CauseDeadLetterAsync(BrokerCapture broker)
    {
        await platform.ExecuteAsync(
            "maindb",
            $"ALTER TABLE product ADD CONSTRAINT refuse CHECK (title <> 'Kettle in a dead letter {_release}')"
        );
        await AddAsync("Kettle in a dead letter");
        var letter = await broker.TakeDeadLetterAsync();
        await platform.ExecuteAsync("maindb", "ALTER TABLE product DROP CONSTRAINT refuse");
        return letter;
    }

    private async Task CauseEventsAsync(int vase, int cup, int plate)
    {
        await AddAsync("Teapot 🫖 in a queue");
        await RenameAsync(cup, "Renamed cup", "/pictures/mug.svg");
        await _admin.SendAsync(HttpMethod.Delete, $"/api/products/{plate}");
        await LikeAsync(cup);

        var bowl = new
        {
            title = $"Bowl with details {_release}",
            description = "Holds one litre.\nDishwasher safe.",
            price = "44.90",
            formerPrice = "54.90",
            link = "https://shop.example/bowl",
            sku = $"BOWL-{_release}",
            category = "Küche",
            gallery = (string[])["/pictures/mug.svg"],
            featured = 2,
            reserved = true,
            attributes = new Dictionary<string, string[]> { ["Material"] = ["Stoneware"], ["Größe"] = ["1 l"] },
        };
        await _admin.SendAsync(HttpMethod.Post, "/api/v2/products", bowl);
        await _shop.SendAsync(HttpMethod.Post, $"/products/{cup}/like");
        await _shop.SendAsync(HttpMethod.Post, $"/products/{cup}/unlike");
        await _admin.SaveFormAsync(
            "/admin/shop",
            ("name", $"Töpferei {_release}"),
            ("serifHeadings", "true"),
            ("links[0].text", "WhatsApp"),
            ("links[0].address", "wa.me/32470123456")
        );
        await _admin.SaveFormAsync("/admin/pages/edit", ("title", $"Care {_release}"), ("text", "Wash **by hand**. Größe: 20 cm."));

        await _shop.SendAsync(HttpMethod.Post, "/visits", new { view = vase });
        await _shop.SendAsync(HttpMethod.Post, "/visits", new { search = "vase", found = true });
        await _shop.SendAsync(HttpMethod.Post, "/visits", new { arrival = "example.com", campaign = "market-flyer" });
        // Main.Api publishes the visits every five seconds.
        await Task.Delay(TimeSpan.FromSeconds(7));
    }

    private async Task<string[]> ListQuestionsAsync(string photo)
    {
        var zone = (string?)(await _shop.GetJsonAsync("/storefront/v1/shop"))["timeZone"] ?? "UTC";
        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTimeBySystemTimeZoneId(DateTime.UtcNow, zone));
        var days = $"from={today.AddDays(-60):O}&to={today:O}&limit=200";
        var products = (await _admin.GetJsonAsync("/api/products")).AsArray();
        var details = (await _admin.GetJsonAsync("/api/v2/products?limit=200"))["items"]!.AsArray();
        var deals = details.Where(product => (bool)product!["soldOut"]! || (bool)product["reserved"]!);
        return
        [
            "admin /api/products",
            "admin /api/v2/products?limit=200",
            "shop /flask/api/products",
            .. ShopQuestions,
            $"photo {ShopReader.WithoutHost(photo)}",
            "settings",
            "users",
            "changes",
            "zip",
            $"views {today:O}",
            $"admin /api/v2/insights/products?from={today.AddDays(-60):O}&to={today.AddDays(-1):O}&limit=200",
            $"admin /api/v2/insights/searches?{days}",
            $"admin /api/v2/insights/sources?{days}",
            $"admin /api/v2/insights/campaigns?{days}",
            .. products.Select(product => $"history {product!["id"]}"),
            .. deals.Select(product => $"form /admin/products/{product!["id"]}/note"),
        ];
    }

    private async Task<Dictionary<string, JsonNode>> AskAsync(string[] questions)
    {
        var reader = new ShopReader(_admin, _shop, folder);
        Dictionary<string, JsonNode> answers = [];
        foreach (var question in questions)
            answers[question] = await reader.ReadAsync(question);
        return answers;
    }

    private async Task<int> AddAsync(string title, string image = "/pictures/teapot.svg") =>
        (int)JsonNode.Parse(await _admin.SendAsync(HttpMethod.Post, "/api/products", new { title = $"{title} {_release}", image }))!["id"]!;

    private Task<string> RenameAsync(int id, string title, string image) =>
        _admin.SendAsync(HttpMethod.Put, $"/api/products/{id}", new { title = $"{title} {_release}", image });

    private Task<string> LikeAsync(int id) => _shop.SendAsync(HttpMethod.Post, $"/flask/api/products/{id}/like");

    private async Task<bool> IsLikedOnceAsync(int id) => (int)(await _admin.GetJsonAsync($"/api/products/{id}"))["likes"]! == 1;

    private Task WaitUntilShownAsync(int id) =>
        Waiting.UntilAsync(async () => (await _shop.GetJsonAsync("/flask/api/products")).AsArray().Any(shown => (int)shown!["id"]! == id));

    private async Task WaitUntilAppliedAsync()
    {
        await Waiting.UntilAsync(AreOutboxesEmptyAsync);
        // The workers apply the events of several queues, and the shop's answers are cached.
        await Task.Delay(TimeSpan.FromSeconds(10));
    }

    private async Task<bool> AreOutboxesEmptyAsync()
    {
        const string sql = "SELECT (SELECT COUNT(*) FROM admindb.outbox) + (SELECT COUNT(*) FROM maindb.outbox)";
        return Convert.ToInt32(await platform.ExecuteAsync("maindb", sql), CultureInfo.InvariantCulture) == 0;
    }
}
