using Admin.Data;
using Admin.Data.Users;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Leases an Admin.Api with a real database and broker.</summary>
public sealed class AdminApiFixture : IAsyncLifetime
{
    private static readonly Pool<PooledApp<AdminApp>> Apps = AppPool.Create(Scenario.OpenAdmin, (database, broker) =>
        Task.FromResult(AdminApp.Start(database, broker))
    );

    private PooledApp<AdminApp> _lease = null!;

    internal AdminApp App => _lease.App;

    /// <summary>A client that doesn't follow redirects.</summary>
    public HttpClient Http { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        _lease = await Apps.LeaseAsync();
        Http = App.NewClient();
    }

    /// <summary>Starts another Admin.Api with the same database and broker but other settings. The caller disposes it.</summary>
    public AdminApp Start(params (string Key, string Value)[] settings) => AdminApp.Start(_lease.Database, _lease.Broker, settings);

    /// <summary>Creates a product and returns its ID.</summary>
    public async Task<int> CreateProductAsync(string title = "t", string image = "i")
    {
        using var response = await Http.PostAsync(
            "/api/products",
            new FormUrlEncodedContent(new Dictionary<string, string> { ["title"] = title, ["image"] = image })
        );
        response.EnsureSuccessStatusCode();
        return int.Parse(response.Headers.Location!.OriginalString.Split('/')[^1], System.Globalization.CultureInfo.InvariantCulture);
    }

    public Task<int[]> AddUsersAsync(int count) =>
        WithDatabaseAsync(async db =>
        {
            var users = Enumerable.Range(0, count).Select(_ => new User { Name = "u", Email = $"{Guid.NewGuid():N}@example.org" }).ToList();
            db.Users.AddRange(users);
            await db.SaveChangesAsync();
            return users.Select(user => user.Id).ToArray();
        });

    public Task WithDatabaseAsync(Func<AdminDbContext, Task> use) =>
        WithDatabaseAsync(async db =>
        {
            await use(db);
            return true;
        });

    /// <summary>Uses the database, and then makes the API read everything again.</summary>
    public async Task<T> WithDatabaseAsync<T>(Func<AdminDbContext, Task<T>> use)
    {
        await using var scope = App.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var result = await use(db);
        await db.InvalidateCachesAsync(CancellationToken.None);
        return result;
    }

    public Task DisposeAsync()
    {
        if (_lease is not null)
        {
            Http.Dispose();
            Apps.Return(_lease);
        }

        return Task.CompletedTask;
    }
}
