using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Runs the dashboard on a system without time zone files.</summary>
public sealed class ZoneFileTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly DateTime Noon = new(2021, 1, 4, 12, 0, 0, DateTimeKind.Utc);

    [Fact]
    public async Task Old_and_current_names_of_time_zones_are_found()
    {
        Requires.Linux("time zone files");
        using var zones = new TemporaryData();
        await using var process = await dashboard.StartProcessAsync(("TZDIR", zones.Folder));
        var page = $"/admin/products/{await AddProductAsync()}";
        var user = await dashboard.AddUserAsync(null, "products.view");
        using var visitor = new Visitor(new Uri(process.Url));
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);

        Assert.Contains("4 Jan 2021, 17:30</time>", await ReadInAsync("Asia/Calcutta"), StringComparison.Ordinal);
        Assert.Contains("4 Jan 2021, 14:00</time>", await ReadInAsync("Europe/Kyiv"), StringComparison.Ordinal);
        Assert.Contains("4 Jan 2021, 04:00</time>", await ReadInAsync("US/Pacific"), StringComparison.Ordinal);
        Assert.Contains("<option value=\"Asia/Tokyo\"", await visitor.ReadAsync("/admin/account"), StringComparison.Ordinal);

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
