using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Runs the dashboard on a system that has few time zone files.</summary>
public sealed class ZoneFileTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly DateTime Noon = new(2021, 1, 4, 12, 0, 0, DateTimeKind.Utc);

    /// <summary>Ubuntu 24.04 and Debian 13 have only the current names, unless tzdata-legacy is installed.</summary>
    [Theory]
    [InlineData("Asia/Calcutta", "Asia/Kolkata", "17:30")]
    [InlineData("Europe/Kiev", "Europe/Kyiv", "14:00")]
    [InlineData("US/Pacific", "America/Los_Angeles", "04:00")]
    public async Task An_old_name_of_a_time_zone_is_found(string old, string current, string localNoon)
    {
        Requires.Linux("time zone files");
        using var zones = new TemporaryData();
        zones.Add(current);
        File.Copy($"/usr/share/zoneinfo/{current}", Path.Combine(zones.Folder, current), overwrite: true);
        await using var process = await dashboard.StartProcessAsync(("TZDIR", zones.Folder));
        var page = $"/admin/products/{await AddProductAsync()}";
        var user = await dashboard.AddUserAsync(null, "products.view");
        using var visitor = new Visitor(new Uri(process.Url));
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);

        Assert.Contains($"4 Jan 2021, {localNoon}</time>", await ReadInAsync(old), StringComparison.Ordinal);
        // The system lacks this zone under all its names.
        Assert.Contains("4 Jan 2021, 12:00 UTC</time>", await ReadInAsync("Asia/Tokyo"), StringComparison.Ordinal);

        async Task<string> ReadInAsync(string zone)
        {
            await visitor.PostAsync("/admin/account?handler=Settings", ("zone", zone), ("language", ""));
            return await visitor.ReadAsync(page);
        }
    }

    private async Task<int> AddProductAsync()
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var store = scope.ServiceProvider.GetRequiredService<ProductStore>();
        var product = await store.CreateAsync(new("dated", "i"), 0, "seed", CancellationToken.None);
        await dashboard.QueryAsync(db =>
            db.Products.Where(found => found.Id == product.Id).ExecuteUpdateAsync(set => set.SetProperty(found => found.UpdatedAt, Noon))
        );
        return product.Id;
    }
}
