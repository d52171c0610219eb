using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Credentials;

/// <summary>
/// Rotates a password on a real server under load. All connections are closed too, because pooled connections don't need the new password.
/// Only queries on closed connections may fail, and none because of a password.
/// </summary>
public sealed class RotationTests : IAsyncLifetime
{
    private readonly string _user = DatabaseAccounts.NewName();
    private SecretsServer _secrets = null!;
    private DatabaseAccounts _accounts = null!;

    public async Task InitializeAsync()
    {
        _secrets = await SecretsServer.StartAsync();
        _accounts = new DatabaseAccounts(await (await ServerPair.SharedAsync()).CreateDatabaseAsync());
        await _accounts.CreateAsync(_user, "old");
        _secrets.Put("shop", _accounts.Secret(_user, "old"));
    }

    public async Task DisposeAsync() => await _secrets.DisposeAsync();

    [Fact]
    public Task The_password_can_change_on_the_server_before_the_secret() =>
        UnderLoadAsync(
            async (_, load) =>
            {
                await _accounts.SetPasswordAsync(_user, "new");
                Assert.NotEqual(0, await _accounts.EndSessionsAsync(_user));
                var before = _secrets.Reads;
                await Eventually.IsTrueAsync(
                    () => Task.FromResult(_secrets.Reads > before),
                    "the secret is read after the password was rejected"
                );
                _secrets.Put("shop", _accounts.Secret(_user, "new"));
                await load.WaitForMoreAsync();
            }
        );

    [Fact]
    public Task The_password_can_change_in_the_secret_before_the_server() =>
        UnderLoadAsync(
            async (host, load) =>
            {
                _secrets.Put("shop", _accounts.Secret(_user, "old"), "AWSPREVIOUS");
                _secrets.Put("shop", _accounts.Secret(_user, "new"));
                await Eventually.IsTrueAsync(
                    () => Task.FromResult(host.Log.All().Contains("AWSPREVIOUS", StringComparison.Ordinal)),
                    "the previous password is tried"
                );
                await load.WaitForMoreAsync();

                await _accounts.SetPasswordAsync(_user, "new");
                await _accounts.EndSessionsAsync(_user);
                await load.WaitForMoreAsync();
            }
        );

    [Fact]
    public Task The_pending_password_of_the_secret_is_used() =>
        UnderLoadAsync(
            async (_, load) =>
            {
                // The steps of an AWS rotation: setSecret, testSecret and finishSecret.
                _secrets.Put("shop", _accounts.Secret(_user, "new"), "AWSPENDING");
                await _accounts.SetPasswordAsync(_user, "new");
                await _accounts.EndSessionsAsync(_user);
                await load.WaitForMoreAsync();

                _secrets.Put("shop", _accounts.Secret(_user, "old"), "AWSPREVIOUS");
                _secrets.Put("shop", _accounts.Secret(_user, "new"));
                await _accounts.EndSessionsAsync(_user);
                await load.WaitForMoreAsync();
            }
        );

    [Fact]
    public Task The_secret_can_change_to_another_user() =>
        UnderLoadAsync(
            async (_, load) =>
            {
                var other = DatabaseAccounts.NewName();
                await _accounts.CreateAsync(other, "other");
                _secrets.Put("shop", _accounts.Secret(other, "other"));
                await _accounts.DropAsync(_user);
                await _accounts.EndSessionsAsync(_user);
                await load.WaitForMoreAsync();
                Assert.NotEqual(0, await _accounts.EndSessionsAsync(other));
            }
        );

    [Fact]
    public async Task An_existing_context_uses_the_new_password()
    {
        await using var host = await StartAsync();
        await using var scope = host.CreateScope();
        var db = scope.ServiceProvider.GetRequiredService<ShopContext>();
        await db.Database.OpenConnectionAsync();

        await _accounts.SetPasswordAsync(_user, "new");
        _secrets.Put("shop", _accounts.Secret(_user, "new"));
        await _accounts.EndSessionsAsync(_user);
        await Eventually.IsTrueAsync(() => QueriesAsync(db), "the context queries again");
    }

    [Fact]
    public async Task A_wrong_password_does_not_cause_many_requests_for_the_secret()
    {
        await using var host = await StartAsync();
        await _accounts.SetPasswordAsync(_user, "known to nobody");
        await _accounts.EndSessionsAsync(_user);
        var before = _secrets.Reads;
        var started = TimeProvider.System.GetTimestamp();

        await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync())));

        // Three requests, one for each stage, every half second.
        var seconds = TimeProvider.System.GetElapsedTime(started).TotalSeconds;
        Assert.InRange(_secrets.Reads - before, 1, 3 * (2 + (int)(seconds * 2)));
        Assert.Single(host.Log.PlatformMessages(Microsoft.Extensions.Logging.LogLevel.Error));
    }

    private async Task UnderLoadAsync(Func<ShopHost, QueryLoad, Task> rotate)
    {
        await using var host = await StartAsync();
        await using var load = new QueryLoad(host);
        await load.WaitForMoreAsync();

        await rotate(host, load);

        Assert.DoesNotContain(load.Failures, failure => failure.ToString().Contains("denied", StringComparison.OrdinalIgnoreCase));
        Assert.InRange(load.Failures.Count, 0, 2 * QueryLoad.Clients);
    }

    private Task<ShopHost> StartAsync() =>
        ShopHost.StartAsync(_secrets.Client(), ("SECRET_NAME", "shop"), ("DatabaseSecret:RefreshInterval", "00:00:01"));

    private static async Task<bool> QueriesAsync(ShopContext db)
    {
        try
        {
            return await db.Database.SqlQueryRaw<int>("SELECT 1 AS Value").AnyAsync();
        }
        catch (Exception failure) when (failure is MySqlConnector.MySqlException or InvalidOperationException)
        {
            return false;
        }
    }
}
