using MySqlConnector;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Compares the rows that the database examines for all services after one change with those of an idle time of the same length.</summary>
internal static class SingleChangeWorkload
{
    private const int Products = 3300;

    /// <summary>Longer than the pause between two checksums of either API.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(6);

    internal static Workload Rows =>
        new($"Rows examined after one like or edit, {Products:N0} products", "× rows", "an idle time of the same length", RunAsync)
        {
            Goal = Goal.AtMost(2),
        };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(QuietShopWorkloads.CreateKind(Products));
        using var shop = VisitorLikes.CreateClient(platform);
        using var admin = new HttpClient { BaseAddress = platform.AdminApi.Address };

        // An API only keeps those copies current that it has used.
        await Task.WhenAll(shop.GetStringAsync("/?q=stoneware"), shop.GetStringAsync(ListWorkloads.MainList));
        await Task.WhenAll(
            admin.GetStringAsync($"{ListWorkloads.AdminList}?search=product&limit=1"),
            admin.GetStringAsync(ListWorkloads.AdminList)
        );
        await platform.SettleAsync();
        await using var database = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        await Task.WhenAll(Task.Delay(Window), QuietShopWorkloads.WaitForWarmUpAsync(host));

        List<(double Idle, double Like, double Edit)> rounds = [];
        for (var round = 1; round <= host.Options.Rounds; round++)
        {
            var product = round * Products / (host.Options.Rounds + 1);
            var idle = await CountAsync(database, () => Task.CompletedTask);
            var like = await CountAsync(database, () => VisitorLikes.SendAsync(shop, new WrkRequest($"/products/{product}/like", "POST")));
            var edit = await CountAsync(database, () => EditAsync(admin, product));
            rounds.Add((idle, like, edit));
        }

        // A window has one checksum more or fewer, so all of them make the baseline.
        var baseline = rounds.Average(round => round.Idle);
        return Measurement.FromRounds(rounds.ConvertAll(round => Math.Max(round.Like, round.Edit) / baseline)) with
        {
            Notes =
            [
                $"on average {baseline:N0} in {Window.TotalSeconds:0} idle seconds, "
                    + $"{rounds.Average(round => round.Like):N0} with a like, and {rounds.Average(round => round.Edit):N0} with an edit",
            ],
        };
    }

    private static async Task EditAsync(HttpClient admin, int product)
    {
        using var form = new FormUrlEncodedContent([new("title", "Another title"), new("image", BulkRows.Image)]);
        using var response = await admin.PutAsync($"{ListWorkloads.AdminList}/{product}", form);
        response.EnsureSuccessStatusCode();
    }

    private static Task<long> CountAsync(MySqlConnection database, Func<Task> change) =>
        ExaminedRows.CountAsync(database, () => Task.WhenAll(change(), Task.Delay(Window)));
}
