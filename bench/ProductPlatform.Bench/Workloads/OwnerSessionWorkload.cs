using MiniExcelLibs;
using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Lets an owner work in a small shop, and measures the memory of its services when they are idle again.</summary>
internal static class OwnerSessionWorkload
{
    private const int ImportedProducts = 450;
    private const int Readings = 3;

    private static readonly string[] DashboardPages =
    [
        "",
        "/products",
        "/products?search=mug",
        "/products/add",
        "/products/1",
        "/products/1/history",
        "/likes",
        "/front",
        "/shop",
        "/pages",
        "/help",
    ];

    private static readonly string[] ShopPages = ["/", "/?q=mug", "/?sort=price", "/categories", "/products/1", "/products/2"];

    internal static Workload Memory =>
        new("Idle memory of the four services after an owner's session", "MiB", "none", RunAsync) { Goal = Goal.AtMost(450) };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        await host.StopAllExceptAsync();
        var platform = await host.UseAsync(QuietShopWorkloads.CreateKind(40));
        await WorkAsync(platform, "owner");

        await Task.Delay(host.Options.Steady);
        List<double> figures = [];
        for (var reading = 0; reading < Readings; reading++)
        {
            await Task.Delay(host.Options.Steady / 6);
            figures.Add(ReadMemory(platform).Values.Sum());
        }

        return Measurement.FromRounds(figures) with
        {
            Notes = [.. ReadMemory(platform).Select(service => $"{service.Key} {service.Value:0}")],
        };
    }

    internal static async Task WorkAsync(Platform platform, string name)
    {
        await Staff.AddAsync(platform.Scenario, name);
        using var owner = new Visitor(platform.AdminApi.Address);
        await owner.SignInAsync(name, TestPassword.Text);
        await ImportWorkloads.ImportAsync(platform, owner, ExcelType.XLSX, ImportedProducts);

        using var picture = new StreamContent(File.OpenRead(Path.Combine(Repository.Root, "docs", "guide", "pictures", "front.webp")));
        picture.Headers.ContentType = new("image/webp");
        using var anonymous = new HttpClient { BaseAddress = platform.AdminApi.Address };
        (await anonymous.PostAsync("/api/pictures", picture)).EnsureSuccessStatusCode();
        foreach (var page in DashboardPages)
            await owner.ReadAsync($"/admin{page}");

        await platform.SettleAsync();
        using var shop = VisitorLikes.CreateClient(platform);
        foreach (var page in ShopPages)
            await shop.GetStringAsync(page);
        await VisitorLikes.SendAsync(shop, new WrkRequest("/products/2/like", "POST"));
    }

    private static Dictionary<string, double> ReadMemory(Platform platform) => platform.ReadServices(ProcessUsage.ProportionalMiB);
}
