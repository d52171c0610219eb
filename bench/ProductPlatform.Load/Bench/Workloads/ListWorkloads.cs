using System.Net;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Processes;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Loads complete lists and conditional requests for an unchanged list.</summary>
internal static class ListWorkloads
{
    internal const string AdminList = "/api/products";
    internal const string MainList = "/flask/api/products";
    internal const int Small = 100;
    internal const int Medium = 6250;

    internal const string Limit = "L1: bare Kestrel, same bytes";

    internal static IEnumerable<Workload> SmallCatalogue =>
        [
            List($"GET {MainList}, {Small} products", MainList, Small),
            List($"GET {AdminList}, {Small} products", AdminList, Small),
            new($"GET {MainList}, unchanged (304)", Units.Rate, "L1: bare Kestrel answering 304", UnchangedAsync),
        ];

    internal static IEnumerable<Workload> MediumCatalogue =>
        [List($"GET {MainList}, {Medium} products", MainList, Medium), List($"GET {AdminList}, {Medium} products", AdminList, Medium)];

    internal static Replica Api(this Platform platform, string path) =>
        path.StartsWith(AdminList, StringComparison.Ordinal) ? platform.AdminApi : platform.MainApi;

    private static Workload List(string name, string path, int products) =>
        new(name, Units.Rate, Limit, host => ListAsync(host, path, products));

    internal static async Task<Measurement> ListAsync(PlatformHost host, string path, int products)
    {
        var platform = await host.UseAsync(products);
        using var client = new LoadClient(platform.Api(path).Address);
        await using var limit = await HttpLimitProcess.StartAsync(await FixedAnswer.ReadAsync(client, path));
        var service = new Wrk(platform.Api(path).Address, new WrkRequest(path));
        var measured = await new Comparison(host.Options, platform.NewMeter()) { LimitMeter = limit.NewMeter() }.RunAsync(
            service.RunAsync,
            new Wrk(limit.Address, new WrkRequest(path)).RunAsync
        );
        return measured with
        {
            OpenLoop = await OpenLoop.RunAsync(OpenLoop.RateFrom(measured.Throughput!), host.Options.Round, () =>
                client.SendAsync(HttpMethod.Get, path)
            ),
        };
    }

    private static async Task<Measurement> UnchangedAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(Small);
        using var client = new LoadClient(platform.MainApi.Address);
        var answer = await FixedAnswer.ReadAsync(client, MainList);
        await using var limit = await HttpLimitProcess.StartAsync(answer);
        using var limitClient = new LoadClient(limit.Address);
        foreach (var server in (LoadClient[])[client, limitClient])
        {
            if (await server.GetStatusAsync(MainList, answer.EntityTag!) is not HttpStatusCode.NotModified and var status)
                throw new InvalidOperationException($"The response to a conditional request was {(int)status} instead of 304.");
        }

        var known = new Dictionary<string, string> { ["If-None-Match"] = answer.EntityTag! };
        return await new Comparison(host.Options, platform.NewMeter()) { LimitMeter = limit.NewMeter() }.RunAsync(
            new Wrk(platform.MainApi.Address, new WrkRequest(MainList)) { Headers = known }.RunAsync,
            new Wrk(limit.Address, new WrkRequest(MainList)) { Headers = known }.RunAsync
        );
    }
}
