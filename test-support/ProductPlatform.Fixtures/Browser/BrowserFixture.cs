using Admin.Data;
using Admin.Data.Likes;
using Admin.Data.Products;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.Fixtures.Products;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Runs the dashboard in a browser with a separate database.</summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private static readonly Pool<PooledApp<AdminApp>> Apps = AppPool.Create(Scenario.OpenAdmin, (database, broker) =>
        Task.FromResult(AdminApp.Start(database, broker, TestSignIn.Replace))
    );

    private PooledApp<AdminApp> _lease = null!;
    private Chrome _chrome = null!;

    /// <summary>The URI of the broker.</summary>
    internal string Broker => _lease.Broker;

    /// <summary>The connection string of the database.</summary>
    internal string Database => _lease.Database;

    public async Task InitializeAsync()
    {
        _lease = await Apps.LeaseAsync();
        _chrome = await Chrome.StartAsync(_lease.App.ClientOptions.BaseAddress, "/admin/icon.svg");
    }

    public async Task DisposeAsync()
    {
        if (_chrome is not null)
            await _chrome.DisposeAsync();
        if (_lease is not null)
            Apps.Return(_lease);
    }

    internal Task<Tab> OpenAsync(TabOptions? options = null) => _chrome.OpenAsync(options ?? new TabOptions());

    /// <summary>Creates an HTTP client of the superuser.</summary>
    internal HttpClient CreateClient(string language) =>
        new()
        {
            BaseAddress = _lease.App.ClientOptions.BaseAddress,
            DefaultRequestHeaders = { { "Accept-Language", language }, { "Cookie", $"{TestSignIn.Cookie}={TestSignIn.Superuser}" } },
        };

    /// <summary>Adds the account of the signed-in user if it is missing. Only the pages about that account need it.</summary>
    internal Task AddOwnAccountAsync() =>
        WithAsync<AdminDbContext, int>(async db =>
        {
            if (await db.Users.AnyAsync(user => user.Id == TestSignIn.UserId))
                return 0;

            var user = CreateUser(Word());
            db.Users.Add(user).Property(added => added.Id).CurrentValue = TestSignIn.UserId;
            return await db.SaveChangesAsync();
        });

    /// <summary>Adds a user in a new group and returns both IDs.</summary>
    internal Task<(int User, int Group)> AddUserInGroupAsync() =>
        WithAsync<AdminDbContext, (int, int)>(async db =>
        {
            var name = Word();
            var user = CreateUser(name);
            var group = new Group { Name = name };
            user.Groups.Add(group);
            db.Users.Add(user);
            await db.SaveChangesAsync();
            return (user.Id, group.Id);
        });

    internal Task<Product> AddAsync(string title, string image = "/pictures/mug.svg", ulong likes = 0) =>
        WithAsync<ProductStore, Product>(store => store.CreateAsync(new(title, image), likes, "seed", CancellationToken.None));

    internal Task<ProductChange> ChangeAsync(Product product, string title, string actor) =>
        WithAsync<ProductStore, ProductChange>(store =>
            store.UpdateAsync(product.Id, new(_ => new(title, product.Image), actor), null, CancellationToken.None)
        );

    internal Task<ProductChange> DeleteAsync(Product product) =>
        WithAsync<ProductStore, ProductChange>(store => store.DeleteAsync(product.Id, null, "seed", CancellationToken.None));

    internal Task<Product?> FindAsync(int id) =>
        WithAsync<AdminDbContext, Product?>(db => db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == id));

    internal Task<int> CountAsync(string word) =>
        WithAsync<AdminDbContext, int>(db => db.Products.CountAsync(product => product.Title.Contains(word)));

    /// <summary>Counts likes like the worker.</summary>
    internal Task<bool> LikeAsync(Product product, int times) =>
        WithAsync<AdminDbContext, bool>(async db =>
        {
            var counter = new LikeCounter(TimeProvider.System, NullLogger<LikeCounter>.Instance);
            await counter.HandleAsync(db, [.. Enumerable.Repeat(new ProductLiked(product.Id), times)], CancellationToken.None);
            return true;
        });

    /// <summary>Adds a message to the dead letters of the queue <c>main</c> and returns its ID.</summary>
    internal async Task<string> AddDeadLetterAsync(string body, string reason = "because of a test")
    {
        var id = Guid.NewGuid().ToString();
        await using var connection = await new ConnectionFactory { Uri = new Uri(Broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
        );
        var properties = new BasicProperties
        {
            MessageId = id,
            Type = "product_created",
            Headers = new Dictionary<string, object?>
            {
                ["x-reason"] = reason,
                ["x-original-exchange"] = "product_created",
                ["x-original-routing-key"] = "product_created",
            },
        };
        await channel.BasicPublishAsync("dead-letters", "main.dead", mandatory: true, properties, System.Text.Encoding.UTF8.GetBytes(body));
        return id;
    }

    /// <summary>Returns a unique word for the titles of a test.</summary>
    internal static string Word() => "w" + Guid.NewGuid().ToString("N")[..10];

    internal async Task<T> WithAsync<TService, T>(Func<TService, Task<T>> use)
        where TService : notnull
    {
        await using var scope = _lease.App.Services.CreateAsyncScope();
        return await use(scope.ServiceProvider.GetRequiredService<TService>());
    }

    private static User CreateUser(string name) =>
        new()
        {
            Name = name,
            UserName = name,
            Email = $"{name}@example.org",
            SecurityStamp = name,
        };
}
