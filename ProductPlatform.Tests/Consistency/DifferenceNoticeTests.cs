using Admin.Data.Consistency;

namespace ProductPlatform.Tests.Consistency;

public sealed class DifferenceNoticeTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_overview_shows_what_the_worker_has_found()
    {
        await dashboard.QueryAsync(async db =>
        {
            var store = new ConsistencyStore(db, TimeProvider.System);
            var round = Guid.NewGuid();
            await store.ClaimAsync(round, TimeSpan.FromHours(1), default);
            return await store.SaveAsync(round, new RoundResult("{}", [], 1, "Main lacks product 7."), TimeSpan.FromHours(1), default);
        });
        using var owner = await dashboard.VisitAsSuperuserAsync();

        var overview = await owner.ReadAsync("/admin");

        Assert.Matches("(?s)Needs attention.*Comparison with the shop.*Main lacks product 7", overview);
    }
}
