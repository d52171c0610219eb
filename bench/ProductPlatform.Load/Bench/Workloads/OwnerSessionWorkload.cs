using MiniExcelLibs;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Traffic;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>
/// Lets an owner work in two small shops, and compares the memory of their services when they are idle again. Each version has its own copy
/// of the runtime, so different versions share no pages.
/// </summary>
internal static class OwnerSessionWorkload
{
    private const string Release = "68c21cf";
    private const string SettingsOfRelease =
        "DOTNET_GCgen0size=0x400000 DOTNET_GCConserveMemory=5 MALLOC_ARENA_MAX=2 "
        + "DOTNET_JitHostMaxSlabCache=0 DOTNET_TC_CallCountThreshold=0x400 DOTNET_TieredPGO=0";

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
        new("Idle memory of the four services after an owner's session", Units.Memory, "release 1.2.0", CompareReleaseAsync)
        {
            Goal = Goal.AtMost(0.85),
        };

    internal static Workload Returned =>
        new("Idle memory that is returned after an owner's session", "MiB", "the same with IdleMemory:Enabled=false", CompareSwitchAsync);

    private static PlatformKind Current => QuietShopWorkloads.CreateKind(40);

    private static async Task<Measurement> CompareReleaseAsync(PlatformHost host)
    {
        // A quick run compares a platform with itself, because building the release takes minutes.
        var released = host.Options.Quick
            ? Current
            : Current with
            {
                Programs = await ShippedPrograms.FromReleaseAsync(Release, SettingsOfRelease),
            };
        return await CompareAsync(host, released, (memory, baseline) => memory / baseline);
    }

    /// <summary>Both shops share the pages of their programs, which would distort a ratio.</summary>
    private static Task<Measurement> CompareSwitchAsync(PlatformHost host) =>
        CompareAsync(host, Current with { Setting = new("IdleMemory__Enabled", "false") }, (memory, baseline) => baseline - memory);

    private static async Task<Measurement> CompareAsync(PlatformHost host, PlatformKind other, Func<double, double, double> compare)
    {
        await host.StopAllExceptAsync();
        var baseline = await host.UseAsync(other);
        var platform = await host.UseAsync(Current, other);
        await WorkAsync(baseline, "first-owner");
        await WorkAsync(platform, "second-owner");

        await Task.Delay(host.Options.Steady);
        List<double> figures = [];
        for (var reading = 0; reading < Readings; reading++)
        {
            await Task.Delay(host.Options.Steady / 6);
            figures.Add(compare(ReadMemory(platform).Values.Sum(), ReadMemory(baseline).Values.Sum()));
        }

        return Measurement.FromRounds(figures) with
        {
            Notes = [Describe("this version", platform), Describe("the baseline", baseline)],
        };
    }

    private static async Task WorkAsync(Platform platform, string name)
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

    private static Dictionary<string, double> ReadMemory(Platform platform) =>
        platform.Services.ToDictionary(service => service.Key, service => ProcessUsage.ProportionalMiB(service.Value));

    private static string Describe(string version, Platform platform)
    {
        var memory = ReadMemory(platform);
        return $"{version} {memory.Values.Sum():0} MiB ({string.Join(", ", memory.Select(service => $"{service.Key} {service.Value:0}"))})";
    }
}
