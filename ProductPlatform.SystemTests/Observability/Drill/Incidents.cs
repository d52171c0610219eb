using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Observability.Drill;

/// <param name="Alert">The only alert that the chat gets; null if the incident heals by itself.</param>
/// <param name="Project">The process whose health and log the engineer reads.</param>
/// <param name="Words">What names the cause there or in the notification. The alert's runbook has the same words.</param>
/// <param name="CauseAsync">Causes the incident, and returns its remedy.</param>
internal sealed record Incident(string Name, string? Alert, string Project, string Words, Func<DrillPlatform, Task<Func<Task>>> CauseAsync)
{
    /// <summary>With the durations of the drill, a restart can fire PlatformServiceDown.</summary>
    internal bool Restarts { get; init; }
}

internal static class Incidents
{
    internal static readonly Incident[] All =
    [
        new("binding-removed", null, "Admin.Api", "No queue is bound", RemoveBindingAsync),
        new("event-lost", null, "Admin.Worker", "Repaired lost events", LoseEventAsync),
        new("database-read-only", "PlatformDatabaseFailing", "Admin.Api", "error 1290", MakeReadOnlyAsync),
        new("database-killed", "PlatformDatabaseFailing", "Main.Api", "error 1042", KillDatabaseAsync),
        new("password-changed", "PlatformDatabaseFailing", "Admin.Api", "error 1045", ChangePasswordAsync),
        new("secret-mistyped", "PlatformDatabaseFailing", "Main.Api", "no credentials", MistypeSecretAsync) { Restarts = true },
        new("table-missing", "PlatformDatabaseFailing", "Main.Api", "error 1146", RenameTableAsync),
        new("product-locked", "PlatformMessageStuck", "Main.Worker", "error 1205", LockProductAsync),
        new("outbox-locked", "PlatformChangesFailing", "Admin.Api", "Lock wait timeout", LockOutboxAsync),
        new("dead-letter", "PlatformDeadLetters", "Main.Worker", "is in the dead-letter queue", SendMalformedAsync),
        new("change-refused", "PlatformDeadLetters", "Main.Worker", "error 1644", RefuseChangesAsync),
        new("memory-alarm", "PlatformBrokerFailing", "Admin.Api", "low on memory", RaiseMemoryAlarmAsync),
        new("broker-killed", "PlatformBrokerFailing", "Main.Worker", "cannot use the broker", KillBrokerAsync),
        new("worker-killed", "PlatformServiceDown", "Admin.Worker", "is not reachable", KillWorkerAsync),
        new("pictures-lost", "PlatformCheckFailing", "Admin.Api", "failed to pass the health check", LosePicturesAsync),
        new("secrets-differ", "PlatformComparisonStalled", "Admin.Worker", "rejects the secret", ChangeSecretAsync) { Restarts = true },
    ];

    private static async Task<Func<Task>> RemoveBindingAsync(DrillPlatform platform)
    {
        await using var channel = await platform.Data.OpenChannelAsync();
        await channel.QueueUnbindAsync("main", "product_created", "#");
        await platform.ChangePriceAsync();
        return () => Task.CompletedTask;
    }

    /// <summary>While another program's queue is bound, the broker doesn't return the event.</summary>
    private static async Task<Func<Task>> LoseEventAsync(DrillPlatform platform)
    {
        await using var channel = await platform.Data.OpenChannelAsync();
        await channel.QueueDeclareAsync("search", durable: true, exclusive: false, autoDelete: false);
        await channel.QueueBindAsync("search", "product_created", "#");
        await RemoveBindingAsync(platform);
        return async () =>
        {
            await using var repair = await platform.Data.OpenChannelAsync();
            await repair.QueueDeleteAsync("search");
            await repair.QueueBindAsync("main", "product_created", "#");
        };
    }

    private static async Task<Func<Task>> MakeReadOnlyAsync(DrillPlatform platform)
    {
        await platform.ExecuteAsync("SET GLOBAL read_only = 1");
        return () => platform.ExecuteAsync("SET GLOBAL read_only = 0");
    }

    private static async Task<Func<Task>> KillDatabaseAsync(DrillPlatform platform)
    {
        await platform.Servers.MySql.KillAsync();
        return platform.Servers.MySql.StartAsync;
    }

    private static async Task<Func<Task>> ChangePasswordAsync(DrillPlatform platform)
    {
        var accounts = new DatabaseAccounts(platform.Data.AdminDatabase);
        await accounts.SetPasswordAsync("dashboard", "another-password");
        await accounts.EndSessionsAsync("dashboard");
        return () => accounts.SetPasswordAsync("dashboard", DrillPlatform.Password);
    }

    private static async Task<Func<Task>> MistypeSecretAsync(DrillPlatform platform)
    {
        await platform.RestartAsync("Main.Api", ("ConnectionStrings__maindb", null), ("SECRET_NAME", "shop-databse"));
        return () => platform.RestartAsync("Main.Api");
    }

    private static async Task<Func<Task>> RenameTableAsync(DrillPlatform platform)
    {
        await platform.ExecuteAsync("RENAME TABLE protection_keys TO away");
        return () => platform.ExecuteAsync("RENAME TABLE away TO protection_keys");
    }

    /// <summary>The statement finds no row, but its lock keeps others from adding one.</summary>
    private static async Task<Func<Task>> LockOutboxAsync(DrillPlatform platform)
    {
        var held = await HeldLock.TakeAsync(platform.Data.AdminDatabase, "DELETE FROM outbox");
        var editing = EditUntilSavedAsync();
        return async () =>
        {
            await held.DisposeAsync();
            await editing;
        };

        // Each refused attempt waits for the lock.
        Task EditUntilSavedAsync() =>
            Eventually.IsTrueAsync(
                async () => await Record.ExceptionAsync(platform.ChangePriceAsync) is null,
                "the price is saved",
                TimeSpan.FromMinutes(4)
            );
    }

    private static async Task<Func<Task>> LockProductAsync(DrillPlatform platform)
    {
        var held = await HeldLock.TakeAsync(platform.Data.MainDatabase, "UPDATE product SET title = title");
        await platform.ChangePriceAsync();
        return () => held.DisposeAsync().AsTask();
    }

    private static async Task<Func<Task>> SendMalformedAsync(DrillPlatform platform)
    {
        await using var channel = await platform.Data.OpenChannelAsync();
        await channel.SendAsync("main", "product_updated", "not JSON");
        return () => platform.RunAsync("Main.Worker", "dead-letters", "discard", "--all");
    }

    private static async Task<Func<Task>> RefuseChangesAsync(DrillPlatform platform)
    {
        await platform.ExecuteAsync("CREATE TRIGGER frozen BEFORE UPDATE ON product FOR EACH ROW SIGNAL SQLSTATE '23000'");
        await platform.ChangePriceAsync();
        return async () =>
        {
            await platform.ExecuteAsync("DROP TRIGGER frozen");
            await platform.RunAsync("Main.Worker", "dead-letters", "replay", "--all");
        };
    }

    private static async Task<Func<Task>> RaiseMemoryAlarmAsync(DrillPlatform platform)
    {
        await platform.Servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0");
        // The broker blocks a connection only when it publishes.
        await platform.ChangePriceAsync();
        return () => platform.Servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0.6");
    }

    private static async Task<Func<Task>> KillBrokerAsync(DrillPlatform platform)
    {
        await platform.Servers.RabbitMq.KillAsync();
        return platform.Servers.RabbitMq.StartAsync;
    }

    private static async Task<Func<Task>> KillWorkerAsync(DrillPlatform platform)
    {
        var worker = platform.Processes["Admin.Worker"];
        worker.Kill();
        await worker.WaitForExitAsync();
        return () => platform.RestartAsync("Admin.Worker");
    }

    /// <summary>A link to itself fails each access, like a broken mount. Permissions wouldn't stop root.</summary>
    private static Task<Func<Task>> LosePicturesAsync(DrillPlatform platform)
    {
        Directory.Delete(platform.Pictures, recursive: true);
        File.CreateSymbolicLink(platform.Pictures, platform.Pictures);
        return Task.FromResult<Func<Task>>(() =>
        {
            File.Delete(platform.Pictures);
            Directory.CreateDirectory(platform.Pictures);
            return Task.CompletedTask;
        });
    }

    private static async Task<Func<Task>> ChangeSecretAsync(DrillPlatform platform)
    {
        await platform.RestartAsync("Admin.Worker", ("Internal__Secret", "rotated-in-only-one-process"));
        return () => platform.RestartAsync("Admin.Worker");
    }
}
