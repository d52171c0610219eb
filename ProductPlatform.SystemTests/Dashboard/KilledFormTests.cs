using System.Net;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

public sealed class KilledFormTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_price_change_whose_process_is_killed_halfway_saves_nothing_and_its_repetition_changes_each_price_once()
    {
        const int count = 1000;
        CookieContainer cookies = new();
        var user = await dashboard.AddUserAsync(added => added.IsSuperuser = true);
        using var owner = dashboard.App.NewVisitor(user, cookies);
        await owner.SignInAsync(user.UserName!, TestPassword.Text);
        var sheet = "title,price\n" + string.Concat(Enumerable.Range(1, count).Select(number => $"Vase {number},20\n"));
        Assert.Equal(302, await owner.PostStatusAsync("/admin/products/import", ("text", sheet), ("apply", "true")));
        var form = await PriceRise.PreviewAsync(owner);
        var last = await dashboard.QueryAsync(db => db.Products.MaxAsync(product => product.Id));
        await using var process = await dashboard.StartProcessAsync();
        using var doomed = new Visitor(new Uri(process.Url), cookies: cookies);

        await using (var held = await HeldLock.TakeAsync(dashboard.Database, $"SELECT id FROM product WHERE id = {last} FOR UPDATE"))
        {
            var request = form.SendAsync(doomed);
            Assert.NotNull(await held.WaitAtAsync($"{last}]", request));
            process.Kill();
            await Assert.ThrowsAsync<HttpRequestException>(() => request);
        }

        Assert.Equal(count, await dashboard.QueryAsync(db => db.Products.CountAsync(product => product.Price == 20)));
        Assert.Contains("1,000 products were changed.", await form.FollowAsync(owner), StringComparison.Ordinal);
        Assert.Contains("1,000 products were changed.", await form.FollowAsync(owner), StringComparison.Ordinal);
        Assert.Equal(count, await dashboard.QueryAsync(db => db.Products.CountAsync(product => product.Price == 22)));
    }
}
