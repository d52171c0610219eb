using Admin.Data.Products;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.Interop.PythonProcess;

namespace ProductPlatform.SystemTests.Interop;

/// <summary>Tests the queues with pika, the client library of the Python services, as producer and consumer.</summary>
public sealed class PikaTests : IAsyncLifetime
{
    /// <summary>The queue arguments of the Python services.</summary>
    private static readonly (string, string)[] SharedQueues =
    [
        ("Messaging:QueueType", "Classic"),
        ("Messaging:Durable", "false"),
        ("Messaging:LegacyContentType", "true"),
    ];

    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Product_events_of_a_Python_producer_are_applied_in_Main()
    {
        await _scenario.StartMainWorkerAsync();
        await _scenario.DeclareTopologyAsync();

        await ProduceAsync(
            _scenario.Broker,
            Message(
                "main",
                "product_created",
                new
                {
                    id = 1,
                    title = "Größe",
                    image = "i",
                    likes = 0,
                }
            ),
            Message(
                "main",
                "product_created",
                new
                {
                    id = 2,
                    title = "b",
                    image = "i",
                    likes = 0,
                }
            ),
            Message(
                "main",
                "product_updated",
                new
                {
                    id = 1,
                    title = "changed",
                    image = "j",
                    likes = 5,
                }
            ),
            Message("main", "product_deleted", "2")
        );

        await Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenMain();
                var products = await db.Products.OrderBy(product => product.Id).ToListAsync();
                return products is [{ Title: "changed", Image: "j", DeletedAt: null }, { DeletedAt: not null }];
            },
            "the products match the events of the Python producer"
        );
    }

    [Fact]
    public async Task Likes_of_a_Python_producer_are_counted_in_Admin()
    {
        var product = await AddProductAsync();
        await _scenario.StartAdminWorkerAsync();
        await _scenario.DeclareTopologyAsync();

        await ProduceAsync(_scenario.Broker, Message("admin", "product_liked", product), Message("admin", "product_liked", $"{product}"));

        await WaitForLikesAsync(2);
    }

    [Fact]
    public async Task With_LegacyContentType_a_Python_consumer_can_read_product_events()
    {
        var api = await _scenario.StartAdminApiAsync(("Messaging:LegacyContentType", "true"));
        await _scenario.DeclareTopologyAsync();
        await using (var scope = api.Services.CreateAsyncScope())
        {
            var store = scope.ServiceProvider.GetRequiredService<ProductStore>();
            var product = await store.CreateAsync(new("t", "i"), 0, "test", CancellationToken.None);
            await store.UpdateAsync(product.Id, new(_ => new("u", "i"), "test"), null, CancellationToken.None);
            await store.DeleteAsync(product.Id, null, "test", CancellationToken.None);
        }

        Assert.Equal(
            [
                """{"event": "product_created", "body": {"id": 1, "title": "t", "image": "i", "likes": 0}}""",
                """{"event": "product_updated", "body": {"id": 1, "title": "u", "image": "i", "likes": 0}}""",
                """{"event": "product_deleted", "body": 1}""",
            ],
            await ConsumeAsync(_scenario.Broker, "main", 3)
        );
    }

    [Fact]
    public async Task Queues_that_a_Python_process_declared_can_be_shared()
    {
        var product = await AddProductAsync();
        await DeclareAndProduceAsync(_scenario.Broker, Message("admin", "product_liked", product));
        var worker = await _scenario.StartAdminWorkerAsync(SharedQueues);
        await WaitForLikesAsync(1);

        await DeclareAndProduceAsync(_scenario.Broker, Message("admin", "product_liked", product));
        await WaitForLikesAsync(2);
        var health = await worker.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Healthy, health.Status);
    }

    [Fact]
    public async Task A_Python_consumer_can_declare_and_read_a_shared_queue_of_the_platform()
    {
        await using (var db = _scenario.OpenMain())
        {
            db.Products.Add(
                new Main.Data.Products.Product
                {
                    Id = 9,
                    Title = "t",
                    Image = "i",
                }
            );
            await db.SaveChangesAsync();
        }

        var api = await _scenario.StartMainApiAsync(SharedQueues);
        await using (var scope = api.Services.CreateAsyncScope())
            await scope.ServiceProvider.GetRequiredService<LikeStore>().LikeAsync(9, 4, CancellationToken.None);
        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenMain()) == 0, "the like is published");

        Assert.Equal(["""{"event": "product_liked", "body": 9}"""], await DeclareAndConsumeAsync(_scenario.Broker, "admin", 1));
    }

    private async Task<int> AddProductAsync()
    {
        await using var db = _scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return product.Id;
    }

    private Task WaitForLikesAsync(ulong likes) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenAdmin();
                return (await db.Products.SingleAsync()).Likes == likes;
            },
            $"{likes} likes are counted"
        );
}
