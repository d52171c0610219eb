using System.Net;
using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Follows a shop of the last release until its server is lost, and docs/server/copies.md brings it back. Its next version comes from a clone.</summary>
[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class LostServerTests(ITestOutputHelper output)
{
    private const string Settings = "/etc/productplatform.env";
    private const string Extract = "tar -xf /shared/second.tar.gz -C /root && cd /root/productplatform-*/";
    private const string Watch = "productplatform watch";

    [Fact]
    public async Task A_shop_survives_the_loss_of_its_server_with_every_product_photo_like_and_account()
    {
        await using var monitor = await WebhookReceiver.StartAsync(IPAddress.Parse(TestNetwork.OwnAddress));
        await using var receiver = await WebhookReceiver.StartAsync(IPAddress.Parse(TestNetwork.OwnAddress));
        await using var host = await TestHost.StartAsync();
        var shop = await InstallAndUpgradeAsync(host);
        await CopySteps.CopyBySftpAndToFolderAsync(host);
        var sheet = await CopySteps.CopyToBucketAsync(host, shop);
        await CopySteps.SurviveFailuresOfBucketAsync(host, sheet);
        await SettingsSteps.MistypeAndRebootAsync(host, shop);
        await SettingsSteps.RestartWithSystemctlAsync(host, shop);
        await SettingsSteps.RestoreAfterDeletingLinesAsync(host, shop);
        await SendHeartbeatAsync(host, shop, monitor);
        await TryRestoreElsewhereAsync(host, shop, sheet);

        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);
        await ReplacementSteps.LoseServerAsync(host, shop, receiver);

        await using var replacement = await TestHost.StartAsync();
        await RestoreAsync(replacement, shop, sheet);
        monitor.Attempts.Clear();
        await replacement.RunAsync(Watch);
        Assert.NotEmpty(monitor.Attempts);

        await ReplacementSteps.ReturnAsync(host, replacement, monitor, receiver);
        await ReplacementSteps.RestoreEarlierCopyAsync(host, replacement);
        await host.CutPowerAsync();

        await SourceSteps.BuildAndInstallAsync(replacement, shop);
        output.WriteLine($"Memory after the build in MiB (private, loaded files): {replacement.Memory.Usage}");
    }

    private static async Task<PublicShop> InstallAndUpgradeAsync(TestHost host)
    {
        var installed = await host.RunAsync(TestNetwork.Install.Replace("first", "released", StringComparison.Ordinal));
        await using var owner = await Owner.SignInAsync(installed);
        var shop = new PublicShop(await owner.AddProductAsync(TestPictures.TurnedJpeg(300, 200)));
        await shop.LikeAsync(visitors: 2);
        await host.RunAsync(
            $"""
            Admin__Password={Owner.Password} productplatform admin-worker create-superuser --no-input --username partner --email partner@shop.test
            {CopySteps.EarlierKeys} productplatform copies set {CopySteps.EarlierBucket} && productplatform copies off
            echo Webhooks__AllowedHosts={TestNetwork.OwnAddress} >>{Settings}
            productplatform upgrade /shared/second.tar.gz
            """
        );
        // The changelog has this step.
        await host.RunAsync($"sed -i /^Api__HiddenProductsNeedToken/d {Settings} && productplatform restart");

        Assert.Matches("note +Copy +None(.*\n)+note +Alerts +off", await host.RunAsync("productplatform status"));
        Assert.Contains("No copy in another place", await owner.ReadOverviewAsync(), StringComparison.Ordinal);
        return shop;
    }

    private static async Task SendHeartbeatAsync(TestHost host, PublicShop shop, WebhookReceiver monitor)
    {
        await host.RunAsync($"echo Server__HeartbeatUrl={monitor.Url} >>{Settings} && {Watch}");
        Assert.NotEmpty(monitor.Attempts);

        await host.RunAsync("systemctl stop productplatform-watch.timer productplatform-watch productplatform-main-api");
        monitor.Attempts.Clear();
        await host.RunAsync(Watch);
        Assert.Empty(monitor.Attempts);
        using var staff = await shop.SignInAsync();
        Assert.Contains("Visitors may be affected", await staff.ReadAsync("/admin"), StringComparison.Ordinal);

        await host.RunAsync(
            """
            mariadb productplatform_admin --execute "INSERT IGNORE INTO weekly_subscriptions (user_id, is_held) SELECT MIN(id), TRUE FROM users"
            systemctl start productplatform-watch.timer productplatform-main-api
            """
        );
        await host.WaitUntilAsync("productplatform status >/root/status && grep '^note *Webhooks .* off since a restore' /root/status");
    }

    /// <summary>The names still lead to the live server. The two commands are those of <c>deploy/install restore</c>.</summary>
    private static async Task TryRestoreElsewhereAsync(TestHost live, PublicShop shop, KeptSheet sheet)
    {
        var copies = await live.RunAsync("productplatform copies list");
        await using var trial = await TestHost.StartAsync(getsNames: false);
        await AssertSeparateAsync(live, trial);
        var refusal = await trial.FailAsync($"{Extract} && {(sheet with { Password = "forgotten" }).Answers} | {sheet.Restore}");
        Assert.Contains("The password doesn't open the copies", refusal, StringComparison.Ordinal);

        await trial.RunAsync($"cd /root/productplatform-*/ && {sheet.Answers} | {sheet.Restore} --check");
        var restored = await trial.FailAsync($"cd /root/productplatform-*/ && {sheet.Restore} </dev/null");

        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", restored, StringComparison.Ordinal);
        Assert.Contains("Caddy has got no certificate", restored, StringComparison.Ordinal);
        await trial.RunAsync("productplatform status | grep '^ok *Backup'");
        await trial.RunAsync("productplatform backup; productplatform status | grep '^note *Copy *None until shop.test leads'");
        Assert.Equal(copies, await live.RunAsync("productplatform copies list"));
    }

    /// <summary>Two hosts keep their units in separate control groups, also after one has rebooted.</summary>
    private static async Task AssertSeparateAsync(TestHost live, TestHost trial)
    {
        const string list = "ls /sys/fs/cgroup/system.slice";
        Assert.Contains("productplatform-main-api.service", await live.RunAsync(list), StringComparison.Ordinal);
        Assert.DoesNotContain("productplatform", await trial.RunAsync(list), StringComparison.Ordinal);
    }

    private static async Task RestoreAsync(TestHost host, PublicShop shop, KeptSheet sheet)
    {
        var restored = await host.RunAsync($"{Extract} && {sheet.Answers} | {sheet.Restore}");

        Assert.Contains($"The backup is of version {TestNetwork.Version}", restored, StringComparison.Ordinal);
        Assert.Contains("were left out: PageCache__Megabytes\n", restored, StringComparison.Ordinal);
        Assert.Matches("Missing photos taken from the copy [0-9a-f]{8}: 1\n", restored);
        Assert.Contains("Alerts     set Smtp__Host in ", restored, StringComparison.Ordinal);
        await shop.AssertWholeAsync(host);
        using var owner = await shop.SignInAsync();
        using var partner = await shop.SignInAsync("partner");
        await host.RunAsync($"grep Catalogue__Megabytes=48 {Settings} && productplatform status | grep '^ok *Copy'");

        // The next restore takes the copy of this server without asking.
        await shop.LikeAsync();
        var copies = (await host.RunAsync("systemctl start productplatform-backup && productplatform copies list")).Split('\n');
        Assert.Equal([false, true, true], copies[^4..^1].Select(line => line.EndsWith("(this server)", StringComparison.Ordinal)));
        Assert.Matches($"products {shop.Products}  photos 1  restored from {copies[^4][..8]}", copies[^2]);
        await host.RunAsync($"rm -r /var/backups/productplatform; {sheet.Restore[2..]} --replace </dev/null");
        await shop.AssertWholeAsync(host);
    }
}
