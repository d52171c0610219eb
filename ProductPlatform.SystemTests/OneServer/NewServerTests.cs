using System.Diagnostics;
using System.Net;
using System.Text;
using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Follows a shop on a new server from its installation to its restore on another one. It prints the figures of the manual.</summary>
[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class NewServerTests(ITestOutputHelper output)
{
    private const string Settings = "/etc/productplatform.env";
    private const string State = "/var/lib/productplatform-server";

    /// <summary>Without the reset, systemd refuses a sixth start within ten seconds.</summary>
    private const string Watch = "systemctl reset-failed && systemctl start productplatform-watch";

    [Fact]
    public async Task A_shop_keeps_every_product_photo_and_like_whatever_happens_to_its_server()
    {
        await using var mail = new MailServer(address: IPAddress.Parse(TestNetwork.OwnAddress));
        PublicShop shop;
        await using (var host = await TestHost.StartAsync())
        {
            await RefuseWrongNamesAsync(host);
            await using var owner = await InstallAsync(host);
            shop = await FillAsync(host, owner);
            await CrashAsync(host, shop);
            await FillDiskAsync(host, shop, owner, mail);
            await DamageSteps.StartBrokerWithoutRoomAsync(host, shop);
            await UpgradeAsync(host, shop);
            await BackUpAtNightAsync(host, shop);
        }

        await using var second = await TestHost.StartAsync();
        await RestoreAsync(second, shop);
        await UninstallAsync(second, shop);
    }

    private static async Task RefuseWrongNamesAsync(TestHost host)
    {
        TestNetwork.PointNamesTo(TestNetwork.OwnAddress);
        var refusal = await host.FailAsync($"{TestNetwork.Install} --admin-host unknown.test");
        Assert.Contains(
            $"shop.test leads to {TestNetwork.OwnAddress}, but port 80 there isn't this server",
            refusal,
            StringComparison.Ordinal
        );
        Assert.Contains("unknown.test has no address in the DNS", refusal, StringComparison.Ordinal);
        Assert.Equal("", await host.RunAsync("find /etc /usr /var -name '*productplatform*' -o -name rabbitmq"));
        TestNetwork.PointNamesTo(host.Address);
    }

    private async Task<Owner> InstallAsync(TestHost host)
    {
        var started = Stopwatch.GetTimestamp();
        var installed = await host.RunAsync(TestNetwork.Install);
        output.WriteLine($"From the archive to the sign-in link: {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");

        var owner = await Owner.SignInAsync(installed);
        output.WriteLine($"Idle memory in MiB (private, loaded files): {await host.MeasureIdleAsync(owner)}");
        Assert.Contains("Last backup:", await owner.ReadOverviewAsync(), StringComparison.Ordinal);
        await host.AssertOnlyWebServerIsPublicAsync();
        await PublicShop.AssertPrivateRoutesAreClosedAsync();
        var status = await host.RunAsync("productplatform status");
        Assert.Equal(["Copy", "Alerts", "System"], Advice.ListNotes(status));
        return owner;
    }

    /// <summary>Converts a photo of 50 megapixels and imports 20,000 products at the same time, while visitors browse.</summary>
    private async Task<PublicShop> FillAsync(TestHost host, Owner owner)
    {
        const int imported = 20_000;
        using var staff = new Visitor(TestNetwork.Dashboard);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Owner.Password));
        var rows = Enumerable
            .Range(1, imported)
            .Select(number => $"Mug {number},/pictures/mug.svg,{number % 90}.50,Series {number % 40},M-{number}");
        var file = Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend("title,image,price,category,sku")));

        var adding = owner.AddProductAsync(TestPictures.CameraJpeg(8160, 6120));
        var filling = Task.WhenAll(adding, ImportSteps.ImportAsync(staff, file));
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => BrowseAsync(filling)).Append(filling));

        var shop = new PublicShop(await adding) { Products = imported + 1 };
        await shop.LikeAsync(visitors: 2);
        await shop.LikeByOldRouteAsync();
        await shop.AssertWholeAsync(host);
        Assert.Equal(0, host.Memory.Kills);
        output.WriteLine($"Memory after the photo and the import in MiB (private, loaded files): {host.Memory.Usage}");
        return shop;
    }

    private static async Task BrowseAsync(Task until)
    {
        using var visitor = new Visitor(TestNetwork.Shop);
        for (var count = 0; !until.IsCompleted; count++)
            await visitor.ReadAsync(count % 2 == 0 ? "/" : $"/?q=mug+{count}");
    }

    private async Task CrashAsync(TestHost host, PublicShop shop)
    {
        await DamageSteps.KillEachUnitAndRebootAsync(host, shop);
        output.WriteLine($"Idle memory with these products after a reboot in MiB (private, loaded files): {host.Memory.Usage}");
    }

    private static async Task FillDiskAsync(TestHost host, PublicShop shop, Owner owner, MailServer mail)
    {
        var variables = mail.Settings.Select(setting => $"{setting.Key.Replace(":", "__", StringComparison.Ordinal)}={setting.Value}");
        await host.RunAsync($"cat >>{Settings} <<'END'\n{string.Join('\n', variables)}\nEND\nproductplatform restart");
        await shop.AssertWholeAsync(host);

        await host.RunAsync("fallocate --length $(($(df --output=avail / | tail -n 1) - 500000))K /first");
        await AssertMailsAsync("the disk is nearly full");

        await host.RunAsync(
            "for size in 100M 1M 4K; do while fallocate --length $size /filler-$((count += 1)); do :; done; done 2>/dev/null"
        );
        await shop.LikeAsync();
        await host.FailAsync("systemctl start productplatform-backup");
        await AssertMailsAsync("the disk is nearly full", "the backup has failed");
        Assert.Contains("too full for a backup", await host.FailAsync("productplatform status"), StringComparison.Ordinal);

        await host.RunAsync("rm /first /filler-*");
        Assert.Contains("too full for a backup", await owner.ReadOverviewAsync(), StringComparison.Ordinal);
        await host.RunAsync("productplatform backup");
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);

        // The timer finds this without help. Its requests don't start the service again.
        await host.RunAsync($"echo Server__AlertAfter=00:00:40 >>{Settings} && systemctl stop productplatform-admin-api");
        await Eventually.IsTrueAsync(() => Task.FromResult(mail.SentTo(TestNetwork.Email).Count > 2), "the third mail", TestHost.Timeout);
        await AssertMailsAsync("the disk is nearly full", "the backup has failed", "the shop is not healthy");
        await host.RunAsync("systemctl start productplatform-admin-api");
        await shop.AssertWholeAsync(host);

        async Task AssertMailsAsync(params string[] subjects)
        {
            await host.RunAsync($"{Watch}; {Watch}; {Watch}");
            Assert.Equal(
                subjects.Select(subject => $"shop.test: {subject}").Order(),
                mail.SentTo(TestNetwork.Email).Select(sent => sent.Subject).Order()
            );
        }
    }

    private static async Task UpgradeAsync(TestHost host, PublicShop shop)
    {
        Assert.Contains("is not a complete archive", await host.FailAsync($"productplatform upgrade {Settings}"), StringComparison.Ordinal);

        // The Main.Api of this version doesn't start. The row stands for a migration of it, which stays after the return.
        await host.RunAsync(
            """
            cp --archive --link /shared/first /shared/broken && cd /shared/broken
            rm version programs/Main.Api/appsettings.json
            echo broken >version && echo '{ "Kestrel:Endpoints:Used:Url": "http://127.0.0.1:3306" }' >programs/Main.Api/appsettings.json
            mariadb productplatform_admin --execute "INSERT INTO __EFMigrationsHistory VALUES ('29990101000000_Later', '9.0.23')"
            """
        );
        var failure = await host.FailAsync("productplatform upgrade /shared/broken");
        Assert.Contains("Version first runs again", failure, StringComparison.Ordinal);
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);

        var interrupted = await host.InterruptAsync("productplatform upgrade /shared/second.tar.gz", $"test -e {State}/upgrade-unfinished");
        Assert.Contains("Version first runs again", interrupted, StringComparison.Ordinal);
        await shop.AssertWholeAsync(host);

        // The web server lets requests wait while the services restart.
        var upgrading = host.RunAsync("productplatform upgrade /shared/second.tar.gz");
        await BrowseAsync(upgrading);
        Assert.Contains("The data is saved in /var/backups/productplatform/", await upgrading, StringComparison.Ordinal);
        await host.RunAsync($"productplatform status | grep 'Version *{TestNetwork.Version}'");
        await host.RunAsync($"systemctl status productplatform-main-api | grep {TestNetwork.VersionFolder}");
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);

        await host.RunWhilePostingAsync("productplatform rollback", shop);
        await host.RunAsync("systemctl status productplatform-main-api | grep versions/first-");
        Assert.Contains("has no version before first", await host.FailAsync("productplatform rollback"), StringComparison.Ordinal);
        await shop.AssertWholeAsync(host);
    }

    private static async Task BackUpAtNightAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync($"echo 'Server__CopyCommand=false' >>{Settings}");
        Assert.Contains("Server__CopyCommand has not copied it", await host.FailAsync("productplatform backup"), StringComparison.Ordinal);

        // This like is in the queue, which no backup has.
        await host.RunAsync("systemctl stop productplatform-admin-worker");
        await shop.LikeAsync();
        var kept = await host.RunAsync(
            $$"""
            echo 'Server__CopyCommand=rm -rf /shared/copy && cp --archive "$1" /shared/copy' >>{{Settings}}
            cd /var/backups/productplatform && mkdir $(date -u -d '-15 days' +%Y%m%dT%H%M%SZ) mine
            mkdir -v $(date -u -d '-13 days' +%Y%m%dT%H%M%SZ) | grep -o '[0-9T]*Z'
            # The server was off at night, so the timer catches up.
            systemctl stop productplatform-backup.timer && touch -d '-2 days' /var/lib/systemd/timers/stamp-productplatform-backup.timer
            mkdir /run/systemd/system/productplatform-backup.timer.d
            printf '[Timer]\nRandomizedDelaySec=0\n' >/run/systemd/system/productplatform-backup.timer.d/now.conf
            systemctl daemon-reload && systemctl start productplatform-backup.timer
            """
        );
        await host.WaitUntilAsync($"grep '\"problem\": null' {State}/backup.json");
        var backups = (await host.RunAsync("ls /var/backups/productplatform")).Split('\n');
        Assert.Equal((kept, "mine"), (backups[0], backups[^1]));
        Assert.Equal("700", await host.RunAsync("stat --format=%a /shared/copy"));
    }

    private static async Task RestoreAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync("cp --archive /shared/copy /root/backup && tar -xf /shared/second.tar.gz -C /root");
        const string restore = "/root/productplatform-*/productplatform restore /root/backup";
        await host.InterruptAsync(restore, $"test -e {State}/restore-loaded");
        var restored = await host.RunAsync(restore);
        Assert.Contains("Continuing the interrupted restore", restored, StringComparison.Ordinal);
        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", restored, StringComparison.Ordinal);
        await shop.AssertWholeAsync(host);
        await host.RunAsync($"grep '^Smtp__Password=' {Settings}");
        using var staff = new Visitor(TestNetwork.Dashboard);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Owner.Password));

        // The database server refuses the second dump of this backup, after it has loaded the first.
        await shop.LikeAsync();
        var refused = await host.FailAsync(
            """
            cp --archive /root/backup /root/refused && cd /root/refused
            zcat /root/backup/admin.sql.gz | sed '$i CREATE NONSENSE;' | gzip >admin.sql.gz
            sed -i "s/.* admin.sql.gz$/$(sha256sum admin.sql.gz)/" SHA256SUMS
            productplatform restore /root/refused --replace
            """
        );
        Assert.Contains("The previous data is unchanged. The shop runs again.", refused, StringComparison.Ordinal);
        await shop.AssertWholeAsync(host);
        shop.Likes--;

        await host.RunAsync("mariadb productplatform_admin --execute 'DELETE FROM product WHERE id > 100'");
        Assert.Contains("add --replace", await host.FailAsync("productplatform restore /root/backup"), StringComparison.Ordinal);

        // After a power cut in the middle, the shop stays offline instead of showing a part of the data.
        var interrupted = host.TryRunAsync("productplatform restore /root/backup --replace");
        await host.WaitUntilAsync($"test -e {State}/restore-unfinished");
        await host.RebootAsync(isPowerCut: true);
        Assert.Contains("The current data is saved in", (await interrupted).Output, StringComparison.Ordinal);
        Assert.Contains("'restore' was interrupted", await host.FailAsync("productplatform status"), StringComparison.Ordinal);
        Assert.Equal("inactive", (await host.TryRunAsync("systemctl is-active productplatform-main-api")).Output);
        await host.RunAsync("productplatform restore /root/backup");
        await shop.AssertWholeAsync(host);
    }

    private static async Task UninstallAsync(TestHost host, PublicShop shop)
    {
        Assert.Contains("/var/lib/productplatform/pictures", await host.RunAsync("productplatform uninstall"), StringComparison.Ordinal);
        Assert.Equal(
            "",
            await host.RunAsync(
                "find /usr/local /etc/systemd /etc/caddy -name '*productplatform*'; find /proc -maxdepth 1 -user productplatform"
            )
        );
        Assert.Empty(await host.ScanAsync());

        Assert.EndsWith("Sign in at https://admin.shop.test/admin", await host.RunAsync(TestNetwork.Install), StringComparison.Ordinal);
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);
    }
}
