using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Xunit;

namespace Ranking.Tests;

public sealed class RankingTests
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);

    [Fact]
    public async Task A_service_that_starts_and_restarts_under_load_ends_with_the_products_and_likes_of_the_platform()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        var token = timeout.Token;
        await using var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.ProductPlatform_AppHost>(
            ["--Samples=true"],
            token
        );
        builder.CreateResourceBuilder<ProjectResource>("ranking").WithExplicitStart();
        await using var app = await builder.BuildAsync(token);
        await app.StartAsync(token);
        foreach (var service in (string[])["admin-api", "admin-worker", "main-api", "main-worker"])
            await app.ResourceNotifications.WaitForResourceHealthyAsync(service, token);
        using var admin = app.CreateHttpClient("admin-api", "http");
        using var load = new ShopLoad(admin, app.GetEndpoint("main-api", "http"));
        await load.RunUntilAsync(() => load.Steps >= 100, token);

        // The first start finds products and likes for which it will get no event.
        foreach (var command in (string[])[KnownResourceCommands.StartCommand, KnownResourceCommands.RestartCommand])
        {
            var starting = ExecuteAsync(app, command, token);
            await load.RunUntilAsync(() => starting.IsCompleted, token);
            await starting;
            var end = load.Steps + 30;
            await load.RunUntilAsync(() => load.Steps >= end, token);
        }

        using var ranking = app.CreateHttpClient("ranking", "http");
        List<Entry> expected = [];
        List<Entry> actual = [];
        using var settling = CancellationTokenSource.CreateLinkedTokenSource(token);
        settling.CancelAfter(TimeSpan.FromMinutes(2));
        using var timer = new PeriodicTimer(Poll);
        while (!settling.IsCancellationRequested && await timer.WaitForNextTickAsync(token))
        {
            var shop = await admin.GetFromJsonAsync<Page>("/api/v2/products?visible=true&limit=200", token);
            expected = [.. shop!.Items.OrderByDescending(product => product.Likes).ThenBy(product => product.Id)];
            actual = (await ranking.GetFromJsonAsync<List<Entry>>("/ranking", token))!;
            if (expected.SequenceEqual(actual) && load.HasLikes(expected))
                break;
        }

        Assert.Equal(expected, actual);
        Assert.True(load.HasLikes(actual), "The ranking must have the likes that the visitors have left.");
    }

    private static async Task ExecuteAsync(DistributedApplication app, string command, CancellationToken cancellationToken)
    {
        var result = await app.ResourceCommands.ExecuteCommandAsync("ranking", command, cancellationToken);
        Assert.True(result.Success, result.Message);
        await app.ResourceNotifications.WaitForResourceHealthyAsync("ranking", WaitBehavior.WaitOnResourceUnavailable, cancellationToken);
    }

    private sealed record Page(List<Entry> Items);
}

internal sealed record Entry(int Id, string Title, long Likes);
