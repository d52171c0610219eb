using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.OneServer.Advice;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>The steps of <see cref="LostServerTests"/> in which the lost server runs again, beside its replacement.</summary>
internal static class ReplacementSteps
{
    private const string Pictures = "/var/lib/productplatform/pictures";
    private const string Watch = "productplatform watch";
    private const string List = "productplatform copies list";
    private const string BackUpAndCheck = "productplatform backup || true; productplatform status";
    private const string StopWatching = "systemctl stop productplatform-watch.timer productplatform-watch";

    /// <summary>The disk loses the photos, and the power fails while a webhook waits.</summary>
    public static async Task LoseServerAsync(TestHost host, PublicShop shop, WebhookReceiver receiver)
    {
        // A repair sends catalogue.reset, so the webhook is added afterward.
        await RepairDamagedPhotoAsync(host);
        using var staff = await shop.SignInAsync();
        Assert.Equal(200, await staff.PostStatusAsync("/admin/webhooks/add", ("url", receiver.Url), ("events", "product.created")));
        await host.RunAsync($"mkdir /root/photos && mv {Pictures}/* /root/photos");
        Assert.Matches($"PROBLEM +Photos .*: 1. They belong to product {shop.ProductId} ", await host.FailAsync("productplatform status"));
        Assert.Contains("Some photos are missing", await staff.ReadAsync("/admin"), StringComparison.Ordinal);

        await host.RunAsync("systemctl stop productplatform-admin-worker");
        await shop.AddProductAsync();
        // The last backup contains an invalid setting that hasn't been checked.
        var failure = await host.FailAsync("echo PageCache__Megabytes=32MB >>/etc/productplatform.env && productplatform backup");
        Assert.Contains("To bring them back, run: sudo productplatform repair", failure, StringComparison.Ordinal);
        Assert.Contains($"products {shop.Products}  photos 0 (1 MISSING)", await host.RunAsync(List), StringComparison.Ordinal);
        await host.RunAsync($"mv /root/photos/* {Pictures} && sed -i /^PageCache/d /etc/productplatform.env && sync");
        await host.CutPowerAsync();
    }

    public static async Task ReturnAsync(TestHost old, TestHost replacement, WebhookReceiver monitor, WebhookReceiver receiver)
    {
        var copies = await replacement.RunAsync($"{StopWatching} && {List} | tail -n 1");
        monitor.Attempts.Clear();
        await old.BootAsync();
        await old.WaitUntilAsync("productplatform status | grep 'all four are healthy'");

        Assert.Contains("Another server has replaced this one", await old.FailAsync("productplatform backup"), StringComparison.Ordinal);
        var status = await old.FailAsync($"{Watch}; productplatform status");
        var problem = Assert.Single(status.Split('\n'), line => line.StartsWith("PROBLEM", StringComparison.Ordinal));
        Assert.Matches("Live shop +The server shop.test-[0-9a-f]{8} has replaced this one", problem);
        Assert.Matches(@"\(replaced by shop.test-[0-9a-f]{8}\)  \(this server\)", await old.RunAsync(List));
        Assert.Equal(copies, await replacement.RunAsync($"{List} | tail -n 1"));
        Assert.Empty(monitor.Attempts);
        Assert.Empty(receiver.Attempts);
        await old.RunAsync("curl --fail --silent --output /dev/null --resolve shop.test:443:127.0.0.1 https://shop.test/");

        // The owner changes her mind twice.
        var confirm = FindCommand(problem, "real shop");
        Assert.Contains($"leads to {replacement.Address}", await old.FailAsync(confirm), StringComparison.Ordinal);
        Assert.Contains("NOT sent", await old.FailAsync("productplatform status"), StringComparison.Ordinal);
        TestNetwork.PointNamesTo(old.Address);
        await old.RunAsync($"{confirm} && {Watch} && productplatform status");
        Assert.NotEmpty(monitor.Attempts);
        Assert.Equal(["catalogue.reset", "product.created"], (await receiver.WaitForAsync(2)).Select(attempt => attempt.Type));
        Assert.Matches("PROBLEM +Live shop", await replacement.FailAsync(BackUpAndCheck));
        TestNetwork.PointNamesTo(replacement.Address);
        await replacement.RunAsync($"{confirm} && systemctl start productplatform-watch.timer && productplatform status");
        Assert.Matches("PROBLEM +Live shop", await old.FailAsync(BackUpAndCheck));
    }

    /// <summary>The owner looks at a copy of the last release on the spare server, which must not make that server the live one.</summary>
    public static async Task RestoreEarlierCopyAsync(TestHost old, TestHost replacement)
    {
        var restored = await old.RunAsync(
            $"rm {Pictures}/* && {CopySteps.EarlierKeys} productplatform restore --from {CopySteps.EarlierBucket} --replace --no-backup"
        );

        Assert.Contains("Products: 1. Likes: 2.", restored, StringComparison.Ordinal);
        Assert.Matches("ok +Photos +1 in (.*\n)+PROBLEM +Live shop", await old.FailAsync(BackUpAndCheck));
        await replacement.RunAsync("productplatform backup && productplatform status");
    }

    private static async Task RepairDamagedPhotoAsync(TestHost host)
    {
        const string checksums = $"sha256sum {Pictures}/*";
        var intact = await host.RunAsync($"productplatform backup >/dev/null 2>&1 && {checksums}");
        await host.FailAsync($"truncate --size 20 {Pictures}/*-small.webp && productplatform backup");

        await host.RunAsync(FindCommand(await host.FailAsync("productplatform status"), "Photos"));

        Assert.Equal(intact, await host.RunAsync(checksums));
        await host.RunAsync("productplatform status | grep '^ok *Backup'");
    }
}
