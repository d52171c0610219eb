using System.Net;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.AppHost;

[Collection(PlatformTests.Name)]
public sealed class StoppedServerTests(PlatformFixture platform)
{
    [Fact]
    public async Task Without_the_broker_all_services_are_degraded_and_lose_no_event()
    {
        using var client = new PlatformClient(platform);
        var liked = await client.PublishAsync("Vase");
        var created = 0;

        await WithoutAsync(platform.RabbitMq, async () =>
        {
            var answers = await GetAllHealthAsync(answer => answer.Contains("degraded"));
            Assert.All(answers, answer => Assert.Equal((HttpStatusCode.OK, true), (answer.Status, answer.Contains("degraded"))));

            var admin = await HealthAsync("admin-api", "/api/health", answer => answer.Contains("degraded"));
            var main = await HealthAsync("main-api", "/flask/api/health", answer => answer.Contains("degraded"));
            Assert.Equal(
                """200 {"status":"degraded","database":"connected","messaging":"disconnected","service":"admin"}""",
                admin.ToString()
            );
            Assert.Equal(
                """200 {"status":"degraded","database":"connected","messaging":"disconnected","service":"main"}""",
                main.ToString()
            );

            created = await client.CreateAsync("Bowl");
            await client.LikeAsync(liked);
        });

        Assert.Equal("Bowl", (await client.WaitForMainAsync(created, product => product is not null))!.Title);
        Assert.Equal(1, await client.WaitForLikesAsync(liked));
    }

    [Fact]
    public Task Without_the_database_all_services_are_unhealthy() => WithoutAsync(platform.MySql, async () =>
        {
            var answers = await GetAllHealthAsync(answer => answer.Status == HttpStatusCode.ServiceUnavailable);
            Assert.All(answers, answer => Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.Status));

            var admin = await HealthAsync("admin-api", "/api/health", answer => answer.Contains("unhealthy"));
            var main = await HealthAsync("main-api", "/flask/api/health", answer => answer.Contains("unhealthy"));
            Assert.Equal(
                """500 {"status":"unhealthy","database":"disconnected","messaging":"connected","service":"admin"}""",
                admin.ToString()
            );
            Assert.Equal(
                """500 {"status":"unhealthy","database":"disconnected","messaging":"connected","service":"main"}""",
                main.ToString()
            );
        });

    private async Task WithoutAsync(ServerControl server, Func<Task> test)
    {
        try
        {
            await server.StopAsync();
            await test();
        }
        finally
        {
            await server.StartAsync();
            await GetAllHealthAsync(answer => answer.Status == HttpStatusCode.OK && !answer.Contains("degraded"));
        }
    }

    private Task<HealthAnswer[]> GetAllHealthAsync(Predicate<HealthAnswer> expected) =>
        Task.WhenAll(PlatformFixture.Services.Select(service => HealthAsync(service, "/health", expected)));

    private async Task<HealthAnswer> HealthAsync(string service, string path, Predicate<HealthAnswer> expected)
    {
        using var client = platform.Client(service);
        return await Eventually.GetAsync(
            async () =>
            {
                using var answer = await client.GetAsync(path);
                return new HealthAnswer(answer.StatusCode, await answer.Content.ReadAsStringAsync());
            },
            expected
        );
    }

    private sealed record HealthAnswer(HttpStatusCode Status, string Text)
    {
        public bool Contains(string word) => Text.Contains(word, StringComparison.OrdinalIgnoreCase);

        public override string ToString() => $"{(int)Status} {Text}";
    }
}
