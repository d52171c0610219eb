using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;
using static ProductPlatform.SystemTests.OneServer.Advice;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Follows a shop that the archive of the last release has installed through the years after that.</summary>
[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class LongLivedServerTests(ITestOutputHelper output)
{
    private const string Settings = "/etc/productplatform.env";
    private const string NewHost = "pottery.test";
    private const string Twin = $"www.{NewHost}";
    private const string Rename = $"productplatform install {NewHost} --email {TestNetwork.Email}";

    private static readonly string[] NewHosts = [NewHost, $"admin.{NewHost}", Twin];

    [Fact]
    public async Task A_shop_of_the_last_release_keeps_every_product_photo_like_and_account_through_the_years()
    {
        await using var host = await TestHost.StartAsync();
        var shop = await InstallReleaseAsync(host);
        Func<TestHost, PublicShop, Task>[] steps =
        [
            UpgradeAsync,
            CertificateSteps.RenewWithRefusedAccountAsync,
            SettingsSteps.GiveWrongValuesAsync,
            SettingsSteps.GiveValueThatFailsAtTheStartAsync,
            SettingsSteps.ChangeAsync,
            SettingsSteps.AddMailServerAsync,
            DamageSteps.ZeroFilesOfDatabaseAsync,
            DamageSteps.ZeroTableAsync,
            DamageSteps.DeleteFilesOfRunningDatabaseAsync,
            DamageSteps.DropDatabaseAsync,
            DamageSteps.LoseAccountsAsync,
            DamageSteps.MakeBrokerRefuseConnectionsAsync,
            DamageSteps.KillRestoreAndLoseAccountsAndBrokerAsync,
            FollowNotesAsync,
            GiveWrongNamesAsync,
            GiveRightNameAsync,
            RollBackAndUpgradeAgainAsync,
            UpgradeSystemAsync,
            DeleteDataOfBrokerAsync,
            UninstallAndInstallAsync,
            DamageSteps.RecoverWithArchiveAsync,
        ];
        foreach (var step in steps)
        {
            await step(host, shop);
            await AssertAliveAsync(host, shop);
        }
    }

    private async Task<PublicShop> InstallReleaseAsync(TestHost host)
    {
        await using var owner = await Owner.SignInAsync(
            await host.RunAsync(TestNetwork.Install.Replace("first", "released", StringComparison.Ordinal))
        );
        output.WriteLine($"Idle memory of {TestNetwork.Release} in MiB (private, loaded files): {await host.MeasureIdleAsync(owner)}");
        var shop = new PublicShop(await owner.AddProductAsync(TestPictures.TurnedJpeg(300, 200)));
        await host.RunAsync(
            $"Admin__Password={Owner.Password} productplatform admin-worker create-superuser --no-input --username partner --email partner@shop.test"
        );
        await AssertAliveAsync(host, shop);
        return shop;
    }

    private static async Task AssertAliveAsync(TestHost host, PublicShop shop)
    {
        await shop.AssertWholeAsync(host);
        using var partner = await shop.SignInAsync("partner");
        await shop.AddProductAsync();
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);
    }

    private static async Task UpgradeAsync(TestHost host, PublicShop shop)
    {
        using var stranger = new Visitor(new Uri($"http://{host.Address}"));

        // A form rarely meets the instant of Caddy's reload, so the test also checks the setting that protects it.
        const string Migration = "/proc/sys/net/ipv4/tcp_migrate_req";
        const string DropIn = "/run/systemd/system/caddy.service.d/record.conf";
        await host.RunAsync(
            $"printf '[Service]\\nExecReload=+cp {Migration} /run/during-reload\\n' | install -D -m 644 /dev/stdin {DropIn} && systemctl daemon-reload"
        );
        // An upgrade reloads Caddy only if its configuration changes.
        await host.RunAsync("echo '# Outdated' >>/etc/productplatform/Caddyfile");

        await host.RunWhilePostingAsync("productplatform upgrade /shared/second.tar.gz", shop);

        Assert.Equal("1\n0", (await host.RunAsync($"cat /run/during-reload {Migration}")).Trim());
        await host.RunAsync($"rm {DropIn} && systemctl daemon-reload");
        await host.RunAsync($"productplatform status | grep 'Version *{TestNetwork.Version}'");
        Assert.Matches(@"^\d+\.\d+\.\d+\+[0-9a-f]{7}", await host.RunAsync("productplatform --version"));
        await host.RunAsync("ls $(productplatform --help | grep --only-matching '/.*/manual$')/docs/README.md");
        await host.RunAsync($"ls $(grep --only-matching '/usr/.*/manual$' {Settings})/docs/reference/settings.md");
        Assert.Equal(308, await stranger.StatusAsync("/"));
        await PublicShop.AssertRedirectAsync($"{shop.Address}admin/products", $"{shop.Dashboard}admin/products");
        await PublicShop.AssertPrivateRoutesAreClosedAsync();
    }

    private static async Task FollowNotesAsync(TestHost host, PublicShop shop)
    {
        const string packages = "dpkg --get-selections | cut --fields=1";
        var status = await host.RunAsync($"{packages} >/root/packages; productplatform status");
        Assert.Matches(@"ok +Programs +built .*, with \.NET 11\.0\.\d+\nnote +System +Automatic updates are off", status);
        await host.RunAsync($"{FindCommand(status, "Automatic")} --no-install-recommends >/dev/null");
        Assert.Matches(@"ok +System +automatic updates are on\n", await host.RunAsync("productplatform status"));

        status = await host.RunAsync("rm /etc/apt/apt.conf.d/20auto-upgrades && productplatform status");
        await host.RunAsync($"{FindCommand(status, "Automatic")} && productplatform status | grep 'updates are on'");
        // The host has no packages to upgrade these with the system.
        await host.RunAsync(
            $"dpkg --purge $({packages} | grep --invert-match --line-regexp --fixed-strings --file /root/packages) >/dev/null"
        );

        using var visitor = new Visitor(shop.Dashboard);
        var command = FindCommand(FindOnPage(await visitor.ReadAsync("/admin/forgotten")));
        foreach (var password in (string[])["Glasur-und-Ofen-1240", Owner.Password])
        {
            await host.RunAsync($"printf '{password}\\n{password}\\n' | {command}");
            using var owner = new Visitor(shop.Dashboard);
            Assert.Equal("/admin", await owner.SignInAsync("admin", password));
        }
    }

    private static async Task GiveWrongNamesAsync(TestHost host, PublicShop shop)
    {
        const string state =
            $"cat {Settings} /etc/caddy/Caddyfile /etc/productplatform/Caddyfile | sha256sum; grep -rho '[a-z.]*\\.test' /etc/productplatform | sort -u";
        var before = await host.RunAsync(state);
        TestNetwork.PointNamesTo(host.Address, TestNetwork.OwnAddress, NewHosts);
        Assert.Contains($"{NewHost} leads to {TestNetwork.OwnAddress}", await host.FailAsync(Rename), StringComparison.Ordinal);

        // The command must replace this account itself to learn the reason from the authority.
        await host.RunAsync("systemctl stop productplatform-watch.timer productplatform-watch");
        await CertificateSteps.BreakAccountAsync(host);
        var failing = host.FailAsync($"{Rename} --skip-dns-check");
        await shop.BrowseAsync(until: failing);
        // Caddy tries the challenges on both ports, and either can be the last.
        Assert.Matches($"Caddy says: .*{TestNetwork.OwnAddress}:(80.*connection refused|443 for the tls-alpn-01)", await failing);
        Assert.Contains("still working", await failing, StringComparison.Ordinal);
        Assert.Contains("refuses Caddy's account", await failing, StringComparison.Ordinal);
        await host.RunAsync("systemctl start productplatform-watch.timer");
        Assert.Contains(NewHost, await host.RunAsync("productplatform logs caddy"), StringComparison.Ordinal);
        Assert.Equal(before, await host.RunAsync(state));

        // This interruption comes after Caddy has got the certificates, when the settings have the new names.
        TestNetwork.PointNamesTo(host.Address, host.Address, NewHosts);
        var interrupted = await host.InterruptAsync(Rename, $"grep --quiet '^Storefront__Address=.*{NewHost}' {Settings}");
        Assert.Contains($"The shop is still at https://{TestNetwork.ShopHost}", interrupted, StringComparison.Ordinal);
        Assert.Equal(before, await host.RunAsync(state));
    }

    private static async Task GiveRightNameAsync(TestHost host, PublicShop shop)
    {
        // The generated passwords must meet this policy.
        await host.RunAsync("mariadb --execute \"INSTALL SONAME 'simple_password_check'\"");
        // The names lead to an address that arrives at the server without being one of its interfaces.
        const string translated = "192.0.2.200";
        await host.RunAsync($"ip route add local {translated} dev lo");
        TestNetwork.PointNamesTo(host.Address, translated, NewHosts);
        Assert.Contains($"This server is ready for {NewHost}", await host.RunAsync($"{Rename} --check"), StringComparison.Ordinal);
        Assert.Equal(TestNetwork.OwnAddress, await FindRecordedAddressAsync(host, shop));

        TestNetwork.PointNamesTo(host.Address, host.Address, NewHosts);
        await host.RunAsync($"{Rename} --trusted-proxies {TestNetwork.OwnAddress},2001:db8::/32");
        shop.MoveTo(NewHost);

        Assert.Equal("2", await host.RunAsync($"grep --count ';Password=Pp1-' {Settings}"));
        await AssertNamesRedirectAsync(shop);
        Assert.Equal("203.0.113.7", await FindRecordedAddressAsync(host, shop));
    }

    private static async Task RollBackAndUpgradeAgainAsync(TestHost host, PublicShop shop)
    {
        var rolledBack = await host.RunAsync("productplatform rollback");
        await host.RunAsync($"systemctl status productplatform-main-api | grep versions/{TestNetwork.Release}-");
        await AssertAliveAsync(host, shop);
        await AssertNamesRedirectAsync(shop);

        await host.RunWhilePostingAsync(FindCommand(rolledBack), shop);
        await host.RunAsync($"systemctl status productplatform-main-api | grep {TestNetwork.VersionFolder}");
        Assert.Equal("203.0.113.7", await FindRecordedAddressAsync(host, shop));
    }

    /// <summary>Follows "Upgrade the system" in docs/server/upgrade.md.</summary>
    private static async Task UpgradeSystemAsync(TestHost host, PublicShop shop)
    {
        // A host with the newest system has no upgrade.
        if (!Directory.Exists(Path.Combine(TestNetwork.Shared, "trixie")))
            return;

        await LeaveEventsInQueuesAsync(host, shop);
        var (exitCode, _) = await host.TryRunAsync(
            """
            rabbitmqctl add_vhost blog
            productplatform backup
            sed -i s/bookworm/trixie/ /etc/apt/sources.list
            cp --archive /shared/trixie/var /
            apt-get full-upgrade --yes --no-install-recommends --option=DPkg::Options::=--force-confold >/shared/full-upgrade.log 2>&1
            """
        );
        Assert.Equal(100, exitCode);
        await host.RebootAsync(isPowerCut: false);
        await host.RunAsync("grep trixie /etc/os-release");

        await host.WaitUntilAsync("productplatform status | grep \"RabbitMQ can't read the data of its previous version\"");
        Assert.Contains("feature_flags", await host.RunAsync("productplatform logs rabbitmq"), StringComparison.Ordinal);
        var repaired = await host.RunAsync(FindCommand(await host.FailAsync("productplatform status"), "Servers"));

        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", repaired, StringComparison.Ordinal);
        Assert.Contains("Not brought back: dead letters", repaired, StringComparison.Ordinal);
        Assert.Contains("the virtual hosts blog of other programs", repaired, StringComparison.Ordinal);
        Assert.Contains(
            $"are in {await host.RunAsync("dirname /var/lib/rabbitmq/mnesia-*/rabbit@localhost")}.",
            repaired,
            StringComparison.Ordinal
        );
        Assert.Equal("", await host.RunAsync("dpkg --audit"));
        await host.AssertOnlyWebServerIsPublicAsync();
        await AssertNamesRedirectAsync(shop);
    }

    /// <summary>Debian's release notes advise this.</summary>
    private static async Task DeleteDataOfBrokerAsync(TestHost host, PublicShop shop)
    {
        await LeaveEventsInQueuesAsync(host, shop);
        await host.RunAsync("systemctl stop rabbitmq-server && rm -r /var/lib/rabbitmq/mnesia && systemctl start rabbitmq-server");
        var status = await host.FailAsync("productplatform status");
        Assert.Contains("RabbitMQ has lost its data", status, StringComparison.Ordinal);

        var repaired = await host.RunAsync(FindCommand(status, "Servers"));

        Assert.EndsWith($"Products: {shop.Products}. Likes: {shop.Likes}.", repaired, StringComparison.Ordinal);
    }

    private static async Task UninstallAndInstallAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync("productplatform uninstall");
        Assert.Equal("", await host.RunAsync("find /usr/local /etc/systemd /run/*.sock -name '*productplatform*' 2>/dev/null || true"));
        Assert.Empty(await host.ScanAsync());

        await host.RunAsync($"/shared/first/{Rename}");
        await AssertNamesRedirectAsync(shop);
        await host.RunWhilePostingAsync("productplatform upgrade /shared/second.tar.gz", shop);
    }

    private static async Task LeaveEventsInQueuesAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync("systemctl stop productplatform-main-worker productplatform-admin-worker");
        await shop.AddProductAsync();
        await shop.LikeAsync();
        await host.WaitUntilAsync(
            "test $(rabbitmqctl list_queues --vhost productplatform --silent | grep --extended-regexp --count '^(main|admin)\\s+1$') = 2"
        );
    }

    private static async Task AssertNamesRedirectAsync(PublicShop shop)
    {
        await PublicShop.AssertRedirectAsync($"{TestNetwork.Shop}products/1?a=b", $"{shop.Address}products/1?a=b");
        await PublicShop.AssertRedirectAsync($"{TestNetwork.Dashboard}api/products", $"{shop.Dashboard}api/products");
        await PublicShop.AssertRedirectAsync($"https://{Twin}/likes", $"{shop.Address}likes");
    }

    /// <summary>Signs in as a CDN would pass it on, and returns the address in the audit log. The first address is the visitor's claim.</summary>
    private static async Task<string> FindRecordedAddressAsync(TestHost host, PublicShop shop)
    {
        using var staff = new Visitor(shop.Dashboard);
        staff.Http.DefaultRequestHeaders.Add("X-Forwarded-For", "198.51.100.1, 203.0.113.7");
        Assert.Equal("/admin", await staff.SignInAsync("admin", Owner.Password));
        return await host.RunAsync(
            "mariadb productplatform_admin --skip-column-names --execute 'SELECT address FROM audit_log ORDER BY id DESC LIMIT 1'"
        );
    }
}
