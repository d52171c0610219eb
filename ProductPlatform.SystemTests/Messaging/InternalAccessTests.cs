using System.Net;
using Main.Worker;
using Microsoft.AspNetCore.Builder;
using ProductPlatform.TestEnvironment;
using ProductPlatform.Workers;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that the internal API of Main.Worker requires the shared secret.</summary>
[Trait("Category", "BothServers")]
public sealed class InternalAccessTests
{
    private const string Secret = "sixteen-or-more-letters";
    private static readonly string[] Paths = ["/internal/products", "/internal/likes"];

    [Theory]
    [InlineData("Production", Secret, $"Bearer {Secret}", $"bearer {Secret}")]
    [InlineData("Production", "")]
    [InlineData("Staging", "")]
    [InlineData("Development", Secret, $"Bearer {Secret}")]
    [InlineData("Development", "", null, "Bearer ", $"Bearer {Secret}x", $"Basic {Secret}")]
    public async Task Only_a_request_with_the_secret_is_accepted(string environment, string secret, params string?[] accepted)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var worker = await StartAsync(scenario, environment, secret);
        using var http = new HttpClient { BaseAddress = new Uri(worker.Urls.First()) };
        string?[] rejected = [null, "Bearer ", $"Bearer {Secret}x", $"Basic {Secret}"];
        foreach (var sent in accepted.Union(rejected))
        {
            var expected = accepted.Contains(sent) ? HttpStatusCode.OK : HttpStatusCode.Unauthorized;
            foreach (var path in Paths)
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, path);
                if (sent is not null)
                    request.Headers.TryAddWithoutValidation("Authorization", sent);
                using var response = await http.SendAsync(request);
                Assert.Equal((sent, path, expected), (sent, path, response.StatusCode));
                Assert.Equal(expected == HttpStatusCode.Unauthorized, (await response.Content.ReadAsStringAsync()).Length == 0);
            }
        }

        await worker.StopAsync();
    }

    [Fact]
    public async Task A_command_with_a_wrong_secret_reports_the_setting()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var worker = await StartAsync(scenario, "Production", Secret);

        var resync = await OperatorProcess.RunAsync(scenario, "Admin.Worker", "resync", "--main-url", worker.Urls.First());

        Assert.Equal(1, resync.ExitCode);
        Assert.Contains("Set Internal__Secret to the same value", resync.StandardError, StringComparison.Ordinal);
        await worker.StopAsync();
    }

    private static async Task<WebApplication> StartAsync(Scenario scenario, string environment, string secret)
    {
        var worker = WorkerHost.Build<MainWorker>(
            $"--environment={environment}",
            $"--ConnectionStrings:maindb={scenario.MainDatabase}",
            $"--ConnectionStrings:messaging={scenario.Broker}",
            "--SECRET_NAME=",
            $"--Internal:Secret={secret}",
            "--urls=http://127.0.0.1:0",
            "--Logging:LogLevel:Default=Error"
        );
        await worker.StartAsync();
        return worker;
    }
}
