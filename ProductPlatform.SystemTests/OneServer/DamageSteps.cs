using static ProductPlatform.SystemTests.OneServer.Advice;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>The steps that damage a server. The owner then runs only the printed commands.</summary>
internal static class DamageSteps
{
    private const string Data = "/var/lib/mysql";
    private const string Marker = "/var/lib/productplatform-server/restore-unfinished";
    private const string DropAccounts = "mariadb --execute 'DROP USER productplatform_main@`127.0.0.1`, productplatform_admin@`127.0.0.1`'";
    private const string Zero = "shred --iterations=0 --zero --exact";

    private static readonly string[] Units =
    [
        "productplatform-admin-api",
        "productplatform-admin-worker",
        "productplatform-main-api",
        "productplatform-main-worker",
        "mariadb",
        "rabbitmq-server",
        "epmd",
        "caddy",
    ];

    public static async Task KillEachUnitAndRebootAsync(TestHost host, PublicShop shop)
    {
        foreach (var unit in Units)
        {
            await shop.LikeAsync();
            await host.RunAsync($"systemctl kill --signal=KILL --kill-whom=main {unit}");
            await shop.AssertWholeAsync(host);
        }

        foreach (var isPowerCut in (bool[])[false, true])
        {
            await shop.LikeAsync();
            await host.RebootAsync(isPowerCut);
            await shop.AssertWholeAsync(host);
        }

        await host.AssertOnlyWebServerIsPublicAsync();
    }

    public static async Task ZeroFilesOfDatabaseAsync(TestHost host, PublicShop shop)
    {
        const string checksum = "sha256sum ibdata1 productplatform_*/* | sha256sum";
        var backup = await host.RunAsync("productplatform backup");
        var files = await host.RunAsync($"systemctl stop mariadb.socket mariadb && cd {Data} && {Zero} ibdata1 ib_logfile0 && {checksum}");

        var failure = await host.FailAsync(await FindRemedyAsync(host, "The database server is stopped."));
        Assert.Contains("\nThe shop is offline.\nThe database server doesn't start, because its files", failure, StringComparison.Ordinal);
        // The latest backup is on the same damaged disk.
        const string unreadable = "/var/backups/productplatform/29990101T000000Z";
        await host.RunAsync($"cp --recursive {backup} {unreadable} && {Zero} {unreadable}/admin.sql.gz");
        var restore = await FindRemedyAsync(host, "its files are damaged");
        await host.RunAsync($"rm -r {unreadable}");
        Assert.Equal(restore, FindCommand(failure));
        foreach (var other in (string[])["restart", "backup", $"restore {backup} --replace"])
            Assert.Equal(restore, FindCommand(await host.FailAsync($"productplatform {other}")));

        // Without this file, the server counts as the owner's.
        const string ownership = "/etc/systemd/system/mariadb.socket.d/loopback.conf";
        Assert.Contains(
            "no command replaces its files",
            await host.FailAsync($"mv {ownership} /root; {restore}"),
            StringComparison.Ordinal
        );
        // With this option, an empty server doesn't start either.
        const string typo = "/etc/mysql/conf.d/typo.cnf";
        await host.RunAsync($"mv /root/loopback.conf {ownership}; printf '[mysqld]\\nnonsense=1\\n' >{typo}");
        Assert.Contains("so it has them again", await host.FailAsync(restore), StringComparison.Ordinal);
        Assert.Equal(files, await host.RunAsync($"rm {typo} && test ! -e {Marker} && cd {Data} && {checksum}"));

        var restored = await RestoreAsync(host, shop, restore);

        Assert.Contains($"are in {await host.RunAsync($"ls -d {Data}-2*")}.", restored, StringComparison.Ordinal);
        Assert.Equal(files, await host.RunAsync($"cd {Data}-2* && {checksum} && rm -r $PWD"));
    }

    public static async Task ZeroTableAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync(
            $"""
            productplatform backup
            mariadb --execute 'CREATE DATABASE blog; CREATE TABLE blog.posts AS SELECT 42 AS id'
            systemctl stop mariadb && {Zero} {Data}/productplatform_admin/product.ibd && systemctl start mariadb
            """
        );

        await RestoreAsync(host, shop, await FindRemedyAsync(host, "A table of the shop is damaged"));

        await host.RunAsync($"test -s {Data}-2*/productplatform_admin/product.ibd");
        Assert.Equal("42", await host.RunAsync("mariadb --skip-column-names --execute 'SELECT id FROM blog.posts'"));
    }

    public static async Task DeleteFilesOfRunningDatabaseAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync($"productplatform backup && rm -r {Data}/*");

        var refusal = await host.FailAsync(await FindRemedyAsync(host, "has lost the tables"));

        await RestoreAsync(host, shop, FindCommand(refusal));
    }

    public static async Task DropDatabaseAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync(
            "productplatform backup && mariadb --execute 'DROP DATABASE productplatform_admin; DROP USER productplatform_admin@`127.0.0.1`'"
        );
        var restore = await FindRemedyAsync(host, "has lost the tables of productplatform_admin.");
        foreach (var other in (string[])["repair", "backup", $"install {TestNetwork.ShopHost} --email {TestNetwork.Email}"])
            Assert.Equal(restore, FindCommand(await host.FailAsync($"productplatform {other}")));

        await RestoreAsync(host, shop, restore);
    }

    public static async Task LoseAccountsAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync(DropAccounts);

        await RestoreAsync(host, shop, await FindRemedyAsync(host, "refuses the account productplatform_main"));
    }

    /// <summary>A full disk causes this state only sometimes.</summary>
    public static async Task MakeBrokerRefuseConnectionsAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync("rabbitmqctl suspend_listeners && rabbitmqctl close_all_connections --global test");
        await shop.LikeAsync();

        await host.WaitUntilAsync("productplatform watch && productplatform status");
    }

    /// <summary>The broker waits for room, and then returns without help.</summary>
    public static async Task StartBrokerWithoutRoomAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync("fallocate --length $(($(df --output=avail / | tail -n 1) - 40000))K /filler");
        await host.FailAsync("systemctl restart rabbitmq-server");
        await shop.LikeAsync();

        await host.RunAsync("rm /filler");

        await shop.AssertWholeAsync(host);
    }

    /// <summary>The like after the backup shows that the previous data returns.</summary>
    public static async Task KillRestoreAndLoseAccountsAndBrokerAsync(TestHost host, PublicShop shop)
    {
        var backup = await host.RunAsync("productplatform backup");
        await shop.LikeAsync();
        await host.RunAsync(
            $"""
            setsid productplatform restore {backup} --replace --no-backup &
            until ls {Data}/productplatform_admin | grep --quiet 'kept.*open'; do kill -0 $!; sleep 0.1; done
            kill -KILL -- -$!
            systemctl stop rabbitmq-server && find /var/lib/rabbitmq/mnesia -type f | xargs {Zero}
            systemctl start rabbitmq-server || true
            """
        );
        var repair = await FindRemedyAsync(host, "RabbitMQ doesn't start, because its files are damaged.");
        Assert.Equal($"productplatform restore {backup} --replace", FindCommand(await host.FailAsync("productplatform restart")));
        await host.RunAsync(DropAccounts);

        var repaired = await RestoreAsync(host, shop, repair);

        Assert.Contains("the data from before the restore", repaired, StringComparison.Ordinal);
        Assert.DoesNotContain("of other programs", repaired, StringComparison.Ordinal);
        await host.RunAsync("rm -r /var/lib/rabbitmq/mnesia-*");
    }

    /// <summary>Follows CHANGELOG.md for a release whose commands can't recover the server.</summary>
    public static async Task RecoverWithArchiveAsync(TestHost host, PublicShop shop)
    {
        await host.RunAsync($"productplatform backup && systemctl stop mariadb.socket mariadb && {Zero} {Data}/ibdata1 {Data}/ib_logfile0");
        await host.FailAsync("systemctl start mariadb");
        await host.RunAsync("productplatform uninstall");

        var refusal = await host.FailAsync($"/shared/first/productplatform install {shop.Address.Host} --email {TestNetwork.Email}");

        await RestoreAsync(host, shop, FindCommand(refusal));
    }

    private static async Task<string> FindRemedyAsync(TestHost host, string cause)
    {
        var status = await host.FailAsync("productplatform status");
        Assert.Contains(cause, status, StringComparison.Ordinal);
        return FindCommand(status, cause);
    }

    private static async Task<string> RestoreAsync(TestHost host, PublicShop shop, string command)
    {
        var output = await host.RunAsync(command);
        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", output, StringComparison.Ordinal);
        return output;
    }
}
