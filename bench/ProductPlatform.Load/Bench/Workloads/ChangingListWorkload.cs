using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Messaging.Contracts;
using RabbitMQ.Client;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>
/// Loads the list while products change. The products change in turn, and each title contains the number of the change. So the highest
/// number in a list determines all others, and a list that mixes two states is detected.
/// </summary>
internal static partial class ChangingListWorkload
{
    private const int ChangesPerSecond = 100;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(20);

    internal static IEnumerable<Workload> All =>
        [
            new(
                $"GET {ListWorkloads.MainList}, {ListWorkloads.Small} products, {ChangesPerSecond} changes/s",
                Units.Rate,
                ListWorkloads.Limit,
                RunAsync
            ),
        ];

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        await platform.SettleAsync();
        using var client = new LoadClient(platform.MainApi.Address);
        await using var limit = await HttpLimitProcess.StartAsync(await FixedAnswer.ReadAsync(client, ListWorkloads.MainList));
        await using var publisher = await PipelinedPublisher.OpenAsync(platform.Scenario.Broker);
        var service = new Wrk(platform.MainApi.Address, new WrkRequest(ListWorkloads.MainList));
        var change = 0;
        var checkCount = 0;
        var measured = await new Comparison(host.Options, platform.NewMeter())
        {
            LimitMeter = limit.NewMeter(),
            Settle = platform.SettleAsync,
        }.RunAsync(
            async time =>
            {
                using var stopping = new CancellationTokenSource();
                var changes = ChangeAsync(platform.Products, stopping.Token);
                var checks = CheckAsync(stopping.Token);
                var sample = await service.RunAsync(time);
                await stopping.CancelAsync();
                await Task.WhenAll(changes, checks);
                return sample;
            },
            new Wrk(limit.Address, new WrkRequest(ListWorkloads.MainList)).RunAsync
        );
        return measured with { Notes = [.. measured.Notes, $"{change} changes; {checkCount} lists read, all consistent"] };

        async Task ChangeAsync(int products, CancellationToken stopping)
        {
            // Publish all changes that are due at once, so that slow confirms don't lower the rate.
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / ChangesPerSecond));
            var first = change;
            var started = Stopwatch.GetTimestamp();
            while (!stopping.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None))
            {
                var due = first + (int)(Stopwatch.GetElapsedTime(started).TotalSeconds * ChangesPerSecond);
                await publisher.PublishAsync(Topology.MainQueue, Enumerable.Range(change + 1, due - change).Select(Change));
                change = due;
            }

            (BasicProperties, byte[]) Change(int number)
            {
                var product = ((number - 1) % products) + 1;
                return Events.ProductSaved(
                    EventNames.ProductUpdated,
                    product,
                    $"{BulkRows.Title(product)}, change {number}",
                    1 + ((number + products - 1) / products)
                );
            }
        }

        async Task CheckAsync(CancellationToken stopping)
        {
            while (!stopping.IsCancellationRequested)
            {
                using var response = await client.GetAsync(ListWorkloads.MainList);
                Check(await response.Content.ReadAsByteArrayAsync(CancellationToken.None), platform.Products);
                checkCount++;
                await Task.Delay(CheckInterval, CancellationToken.None);
            }
        }
    }

    /// <exception cref="InvalidOperationException">The list is incomplete or mixes two states.</exception>
    internal static void Check(byte[] body, int products)
    {
        using var list = JsonDocument.Parse(body);
        var changes = list
            .RootElement.EnumerateArray()
            .ToDictionary(
                product => product.GetProperty("id").GetInt32(),
                product =>
                    ChangeNumber().Match(product.GetProperty("title").GetString()!) is { Success: true } number
                        ? int.Parse(number.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
                        : product.GetProperty("id").GetInt32() - products
            );
        if (changes.Count != products)
            throw new InvalidOperationException($"The list has {changes.Count} of {products} products.");
        var last = changes.Values.Max();
        // Titles without a number have not changed yet. The formula also gives them an order.
        if (changes.FirstOrDefault(change => change.Value != last - Modulo(last - change.Key, products)) is { Key: > 0 } torn)
        {
            throw new InvalidOperationException(
                $"The list mixes two states: product {torn.Key} has change {torn.Value}, and the last change is {last}."
            );
        }
    }

    private static int Modulo(int number, int divisor) => ((number % divisor) + divisor) % divisor;

    [GeneratedRegex(", change ([0-9]+)$")]
    private static partial Regex ChangeNumber();
}
