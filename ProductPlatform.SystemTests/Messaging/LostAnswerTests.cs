using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Users;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>
/// Tests connections that close after a commit but before its response. The change must be saved once and reported as successful.
/// </summary>
[Trait("Category", "BothServers")]
public sealed class LostAnswerTests : IAsyncLifetime, IAsyncDisposable
{
    private Scenario _scenario = null!;
    private DatabaseProxy _proxy = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_scenario.AdminDatabase).Port);
    }

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        await _scenario.DisposeAsync();
        await _proxy.DisposeAsync();
    }

    [Fact]
    public async Task A_product_is_created_changed_and_deleted_once()
    {
        var api = await StartAdminApiAsync();
        await using var scope = api.Services.CreateAsyncScope();
        var store = scope.ServiceProvider.GetRequiredService<ProductStore>();

        _proxy.LoseNextCommit();
        var product = await api
            .Services.GetRequiredService<ProductCreator>()
            .CreateAsync(new(new("kettle", "i"), 0, "test"), CancellationToken.None);
        _proxy.LoseNextCommit();
        var updated = await store.UpdateAsync(
            product.Id,
            new(_ => new("pot", "i"), "test"),
            ProductStore.HasVersion(1),
            CancellationToken.None
        );
        _proxy.LoseNextCommit();
        var deleted = await store.DeleteAsync(product.Id, ProductStore.HasVersion(2), "test", CancellationToken.None);

        Assert.Equal(3, _proxy.LostCommits);
        Assert.Equal((ProductChangeOutcome.Done, ProductChangeOutcome.Done), (updated.Outcome, deleted.Outcome));
        await using var db = _scenario.OpenAdmin();
        Assert.Equal(
            [(product.Id, 1L, RevisionKind.Created), (product.Id, 2L, RevisionKind.Updated), (product.Id, 3L, RevisionKind.Deleted)],
            (await db.ProductHistory.OrderBy(entry => entry.Version).ToListAsync()).Select(entry =>
                (entry.ProductId, entry.Version, entry.Kind)
            )
        );
        Assert.Equal(3, await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()));
    }

    [Fact]
    public async Task Changes_without_an_explicit_transaction_are_saved_once()
    {
        var api = await StartAdminApiAsync();
        await using var scope = api.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var group = new Group { Name = "Editors" };
        db.Groups.Add(group);

        _proxy.LoseNextCommit();
        await db.SaveChangesAsync();

        Assert.Equal(1, _proxy.LostCommits);
        await using var other = _scenario.OpenAdmin();
        Assert.Equal(group.Id, (await other.Groups.SingleAsync(found => found.Name == "Editors")).Id);
        group.Name = "Writers";
        Assert.Equal(1, await db.SaveChangesAsync());
    }

    [Fact]
    public async Task Likes_are_stored_once()
    {
        await using (var db = _scenario.OpenMain())
        {
            db.Products.Add(
                new Main.Data.Products.Product
                {
                    Id = 1,
                    Title = "t",
                    Image = "i",
                }
            );
            await db.SaveChangesAsync();
        }

        var api = await _scenario.StartAsync(
            "Main.Api",
            builder => Main.Data.MainDataExtensions.AddMainData(builder),
            ("ConnectionStrings:maindb", _proxy.Through(_scenario.MainDatabase))
        );
        var likes = api.Services.GetRequiredService<LikeStore>();

        _proxy.LoseNextCommit();
        var outcomes = await Task.WhenAll(Enumerable.Range(1, 40).Select(user => likes.LikeAsync(1, user, CancellationToken.None)));

        Assert.Equal(1, _proxy.LostCommits);
        Assert.All(outcomes, outcome => Assert.Equal(LikeOutcome.Liked, outcome));
        Assert.Equal(LikeOutcome.AlreadyLiked, await likes.LikeAsync(1, userId: 7, CancellationToken.None));
        await using var main = _scenario.OpenMain();
        Assert.Equal((40, 40), (await main.Likes.CountAsync(), await main.Outbox.CountAsync()));
    }

    [Fact]
    public async Task A_connection_that_is_lost_in_a_transaction_does_not_affect_the_next_one()
    {
        var api = await StartAdminApiAsync();
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await using var scope = api.Services.CreateAsyncScope();
            var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
            await Assert.ThrowsAsync<FormatException>(() =>
                db.InTransactionAsync<int>(
                    async token =>
                    {
                        await db.Database.ExecuteSqlAsync($"DELETE FROM audit_log", token);
                        _proxy.CloseConnections();
                        throw new FormatException();
                    },
                    CancellationToken.None
                )
            );
        }
    }

    private Task<IHost> StartAdminApiAsync() =>
        _scenario.StartAsync(
            "Admin.Api",
            builder => builder.AddAdminData(),
            ("ConnectionStrings:admindb", _proxy.Through(_scenario.AdminDatabase))
        );
}
