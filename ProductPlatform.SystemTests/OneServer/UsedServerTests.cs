using ProductPlatform.SystemTests.Backup;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Tests <c>install</c> on servers that have other sites, or the units of <c>./productplatform --production</c>.</summary>
[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class UsedServerTests
{
    private const string NewHost = "store.test";

    [Fact]
    public async Task An_interrupted_installation_beside_other_sites_is_completed_and_takes_the_catalogue_of_a_laptop()
    {
        await using var host = await TestHost.StartAsync();
        await host.InstallPackagesAsync("caddy rabbitmq-server");
        await host.RunAsync($"printf 'http://{TestNetwork.OtherHost}\\nrespond Blog' >/etc/caddy/Caddyfile");
        Assert.Contains("Each site in it needs braces", await host.FailAsync(TestNetwork.Install), StringComparison.Ordinal);
        await host.RunAsync(
            $$"""
            printf 'http://{{TestNetwork.OtherHost}}, :8000 {\n\trespond "A blog"\n}' >/etc/caddy/Caddyfile && systemctl reload caddy
            echo 'Pictures__Folder=/srv/shop pictures' >/etc/productplatform.env
            rabbitmqctl add_vhost blog && rabbitmqctl add_user blog secret
            """
        );
        const string others =
            "cat /etc/rabbitmq/*.conf; ls /etc/rabbitmq; rabbitmqctl list_vhosts | grep blog; rabbitmqctl authenticate_user blog secret";
        var before = await host.RunAsync(others);

        // This apt keeps its lock while it waits for an answer.
        var otherApt = host.TryRunAsync("until test -e /run/answer; do sleep 0.1; done | apt-get install apache2 >/root/apt.log");
        await host.WaitUntilAsync("grep 'Do you want to continue' /root/apt.log");
        var interrupted = host.TryRunAsync($"{TestNetwork.Install} >/root/first.log");
        await host.WaitUntilAsync("grep 'Waiting for another apt or dpkg' /root/first.log");
        await host.InterruptAsync($"{TestNetwork.Install} >/root/second.log", "test -s /root/second.log");
        await host.RunAsync("grep \"Waiting for 'productplatform install', which still runs\" /root/second.log");
        await host.RunAsync("touch /run/answer");
        await otherApt;
        await host.WaitUntilAsync("test -e /usr/bin/mariadb");
        await host.RebootAsync(isPowerCut: true);
        Assert.NotEqual(0, (await interrupted).ExitCode);
        // Only some power cuts meet dpkg in the middle of a package.
        await host.RunAsync("sed --in-place '/^Package: socat$/,/^$/s/ ok installed$/ reinstreq half-installed/' /var/lib/dpkg/status");
        await host.RunAsync("dpkg --audit | grep socat");
        await host.RunAsync($"{TestNetwork.Install} && test -z \"$(dpkg --audit)\"");
        await host.RunAsync("mariadb --execute 'CREATE DATABASE blog; CREATE TABLE blog.posts AS SELECT 42 AS id'");

        // Until a password is chosen, each repetition prints a link.
        var repeated = await host.RunAsync(TestNetwork.Install);
        Assert.Contains("keep their public ports 5672", repeated, StringComparison.Ordinal);
        await using var owner = await Owner.SignInAsync(repeated);
        await owner.AddProductAsync(TestPictures.TurnedJpeg(300, 200));
        await host.RunAsync("ls '/srv/shop pictures'/*.webp");

        var (product, backup) = await CreateOnLaptopAsync();
        var restored = await host.RunAsync($"productplatform restore /shared/laptop/{Path.GetFileName(backup)} --replace");
        Assert.Contains($"The user 'admin' now has the address {TestNetwork.Email}.", restored, StringComparison.Ordinal);
        await using var movedOwner = await Owner.SignInAsync(restored);
        Assert.Equal(
            TestNetwork.Email,
            await host.RunAsync("mariadb productplatform_admin --skip-column-names --execute 'SELECT email FROM users WHERE is_superuser'")
        );
        var shop = new PublicShop(
            product with
            {
                Image = new Uri(TestNetwork.Shop, new Uri(product.Image).AbsolutePath).ToString(),
            },
            likes: 2
        );
        await shop.LikeAsync();
        await shop.AssertWholeAsync(host);

        await AssertOthersWorkAsync();

        // As in some containers, the kernel's network settings are read-only. Caddy must be reloaded anyway, which closes port 443.
        await host.RunAsync("mount --bind --read-only /proc/sys/net /proc/sys/net");
        await host.RunAsync("productplatform uninstall");

        Assert.DoesNotContain(443, await host.ScanAsync());
        await AssertOthersWorkAsync();

        async Task AssertOthersWorkAsync()
        {
            using var reader = new Visitor(new Uri($"http://{TestNetwork.OtherHost}"));
            Assert.Equal("A blog", await reader.ReadAsync("/"));
            Assert.Equal(before, await host.RunAsync(others));
            Assert.Equal("42", await host.RunAsync("mariadb --skip-column-names --execute 'SELECT id FROM blog.posts'"));
        }
    }

    [Fact]
    public async Task An_installation_with_own_servers_is_taken_over_and_runs_behind_nginx_or_Apache()
    {
        await using var host = await TestHost.StartAsync();
        await host.InstallPackagesAsync("mariadb-server rabbitmq-server nginx python3-certbot-nginx");
        await UnitSteps.InstallAsync(host);
        Uri admin = new($"http://{host.Address}:8000");
        using var staff = new Visitor(admin);
        Assert.Equal("/admin", await staff.SignInAsync("owner", Owner.Password));
        var product = await ShownProduct.AddAsync(staff, new Uri($"http://{host.Address}:5000"));
        await product.LikeAsync(new Uri($"http://{host.Address}:5000"), visitors: 2);
        await UnitSteps.MoveWorkerAndRebootAsync(host);
        await host.RunAsync("rm -r /etc/systemd/system/productplatform-*.d && systemctl daemon-reload");

        Assert.Contains(
            "nginx uses port 80. To keep it, add --web-server nginx.",
            await host.FailAsync(TestNetwork.Install),
            StringComparison.Ordinal
        );
        await GetCertificatesAsync(host, TestNetwork.ShopHost, TestNetwork.AdminHost);
        var installed = await host.RunAsync($"{TestNetwork.Install} --web-server nginx");
        Assert.Contains("Taking over the existing data. It is saved in", installed, StringComparison.Ordinal);
        Assert.Contains($"server_name {TestNetwork.AdminHost};", installed, StringComparison.Ordinal);
        await host.RunAsync("test ! -e /usr/bin/caddy");
        var shop = new PublicShop(
            product with
            {
                Image = new Uri(TestNetwork.Shop, new Uri(product.Image).AbsolutePath).ToString(),
            },
            likes: 2
        );
        await FollowStepsAsync(installed);

        await ChangeNamesAsync(host, shop);

        // The owner returns to the first names, with another web server.
        await host.RunAsync("systemctl disable --now nginx");
        await host.InstallPackagesAsync("apache2");
        var returned = await host.RunAsync($"{TestNetwork.Install} --web-server apache");
        await RunStepAsync(host, returned, 2);
        shop.MoveTo(TestNetwork.ShopHost);
        await FollowStepsAsync(returned);
        await PublicShop.AssertRedirectAsync($"https://{NewHost}/products/1?a=b", $"{TestNetwork.Shop}products/1?a=b");

        // The commands of the earlier installation keep working.
        await host.RunAsync("/shared/first/productplatform --production admin-worker reconcile");
        Assert.Contains(
            "is installed already",
            await host.RunAsync("/shared/first/productplatform --production"),
            StringComparison.Ordinal
        );

        async Task FollowStepsAsync(string printed)
        {
            await RunStepAsync(host, printed, 2);
            await shop.AssertWholeAsync(host);
            await PublicShop.AssertPrivateRoutesAreClosedAsync();
            await PublicShop.AssertRedirectAsync($"{TestNetwork.Shop}admin/products?q=a", $"{TestNetwork.Dashboard}admin/products?q=a");
            using var owner = new Visitor(TestNetwork.Dashboard);
            Assert.Equal("/admin", await owner.SignInAsync("owner", Owner.Password));
            await shop.LikeAsync();
        }
    }

    /// <summary>Gets the certificates from the authority of the network, as the first printed step does.</summary>
    private static Task<string> GetCertificatesAsync(TestHost host, params string[] names) =>
        host.RunAsync(
            $"""
            for name in {string.Join(' ', names)}; do
                certbot certonly --nginx -d $name --server https://{TestNetwork.OwnAddress}:14000/dir --non-interactive --agree-tos --email {TestNetwork.Email}
            done
            """
        );

    private static Task<string> RunStepAsync(TestHost host, string printed, int number)
    {
        var prefix = $"  {number}. ";
        var step = printed.Split('\n').Single(line => line.StartsWith(prefix, StringComparison.Ordinal));
        return host.RunAsync(step[prefix.Length..].Replace("sudo ", "", StringComparison.Ordinal));
    }

    private static async Task ChangeNamesAsync(TestHost host, PublicShop shop)
    {
        TestNetwork.PointNamesTo(host.Address, host.Address, NewHost, $"admin.{NewHost}", $"www.{NewHost}");
        var renamed = await host.RunAsync($"productplatform install {NewHost} --email {TestNetwork.Email}");
        await shop.LikeAsync();

        await GetCertificatesAsync(host, NewHost, $"admin.{NewHost}");
        await RunStepAsync(host, renamed, 2);

        shop.MoveTo(NewHost);
        await shop.AssertWholeAsync(host);
        await PublicShop.AssertRedirectAsync($"{TestNetwork.Shop}products/1?a=b", $"{shop.Address}products/1?a=b");
        await PublicShop.AssertRedirectAsync($"{TestNetwork.Dashboard}admin", $"{shop.Dashboard}admin");
        await PublicShop.AssertRedirectAsync($"http://www.{NewHost}/", $"{shop.Address}");
    }

    private static async Task<(ShownProduct Product, string Backup)> CreateOnLaptopAsync()
    {
        using var laptop = new Laptop();
        await using var platform = await laptop.StartAsync();
        var product = await laptop.AddProductAsync(likes: 2);
        return (product, await laptop.RunAsync("backup", Path.Combine(TestNetwork.Shared, "laptop")));
    }
}
