using System.Text.Json;

namespace ProductPlatform.ContainerTests;

/// <summary>Tests <c>deploy/compose.yaml</c> as a user starts it.</summary>
[Collection(nameof(ComposePlatform))]
public sealed class ComposeTests(ComposePlatform platform) : IClassFixture<ComposePlatform>
{
    private const int SomeLikes = 30;

    /// <summary>The exit code of a process that was killed because it did not stop in time.</summary>
    private const string Killed = "137";

    public static TheoryData<string> Services => ["main-api", "main-worker", "admin-api", "admin-worker", "messaging", "mysql"];

    [Fact]
    public async Task A_new_product_appears_in_the_shop_and_its_likes_are_counted()
    {
        var product = await platform.CreateProductAsync("Teapot");
        await Eventually.IsTrueAsync(() => platform.IsInShopAsync(product), "the product is in the shop");

        using var answer = await platform.LikeAsync(product);

        answer.EnsureSuccessStatusCode();
        await Eventually.IsTrueAsync(async () => await platform.GetLikesAsync(product) == 1, "the like is counted");
    }

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Nothing_is_lost_when_a_service_is_restarted(string service)
    {
        await using var shoppers = await Shoppers.StartAsync(platform);
        await shoppers.WaitForLikesAsync(SomeLikes);

        await platform.ComposeAsync("stop", service);
        Assert.NotEqual(Killed, await platform.InspectAsync(service, "{{.State.ExitCode}}"));
        await platform.ComposeAsync("start", service);
        await platform.WaitUntilHealthyAsync(service);

        await shoppers.WaitForLikesAsync(SomeLikes);
        await AssertNothingIsLostAsync(await shoppers.StopAsync());
    }

    [Fact]
    public async Task Nothing_is_lost_when_one_service_is_upgraded()
    {
        await using var shoppers = await Shoppers.StartAsync(platform);
        await shoppers.WaitForLikesAsync(SomeLikes);

        await platform.ComposeAsync(Docker.Second, ["up", "--detach", "--no-deps", "main-api"]);
        await platform.WaitUntilHealthyAsync("main-api");

        await shoppers.WaitForLikesAsync(SomeLikes);
        await AssertNothingIsLostAsync(await shoppers.StopAsync());
        Assert.Equal(
            Docker.Second,
            await platform.InspectAsync("main-api", """{{index .Config.Labels "org.opencontainers.image.version"}}""")
        );
        Assert.Equal(Docker.Image("admin-api"), await platform.InspectAsync("admin-api", "{{.Config.Image}}"));
    }

    /// <summary>The commands of docs/deploy/maintain.md: a repair, a restore over a running shop, and the disaster drill.</summary>
    [Fact]
    public async Task A_platform_that_lost_its_data_is_restored_from_a_backup()
    {
        var saved = await platform.CreateProductAsync("Saved");
        await Eventually.IsTrueAsync(() => platform.IsInShopAsync(saved), "the product is in the shop");
        using var answer = await platform.LikeAsync(saved);
        answer.EnsureSuccessStatusCode();
        await Eventually.IsTrueAsync(async () => await platform.GetLikesAsync(saved) == 1, "the like is counted");
        await RunInPicturesAsync("printf 'RIFF\\005\\0\\0\\0photo' | tee saved.webp >saved-small.webp");
        var created = await platform.TryComposeAsync("run", "--rm", "-T", "--env=KEEP_DAYS=30", "backup", "create", "/backups");
        Assert.True(created.ExitCode == 0, created.StandardError);
        Assert.DoesNotMatch("(?i)error|not found|warn", created.StandardError);
        var backup = created.StandardOutput.Trim().Split('\n')[^1];
        Assert.EndsWith(
            "is complete.",
            await platform.ComposeAsync("run", "--rm", "-T", "backup", "check", backup),
            StringComparison.Ordinal
        );

        await RunInPicturesAsync("echo damaged >saved.webp");
        await platform.ComposeAsync("run", "--rm", "-T", "backup", "repair", "/backups");
        Assert.Equal("photo", await RunInPicturesAsync("tail -c 5 saved.webp"));

        var later = await platform.CreateProductAsync("Later");
        await Eventually.IsTrueAsync(() => platform.IsInShopAsync(later), "the later product is in the shop");
        var running = await platform.TryComposeAsync("run", "--rm", "-T", "backup", "restore", backup, "--replace");
        Assert.Contains("is in use", running.StandardError, StringComparison.Ordinal);
        Assert.Contains("add --replace", (await platform.RestoreAsync(backup)).StandardError, StringComparison.Ordinal);
        Assert.True(await platform.IsInShopAsync(later));

        Assert.Contains("The current data is saved in /backups/", await AssertRestoredAsync("--replace"), StringComparison.Ordinal);

        // A restore that was interrupted in Main's database must keep Admin from starting too.
        await platform.ComposeAsync("stop", "main-api", "main-worker", "admin-api", "admin-worker");
        await platform.ComposeAsync(
            "exec",
            "-T",
            "mysql",
            "sh",
            "-c",
            "MYSQL_PWD=$(cat /run/secrets/mysql-root-password) mysql --user=root --execute 'CREATE TABLE maindb.`__kept__$open` (id int PRIMARY KEY)'"
        );
        Assert.NotEqual(0, (await platform.TryComposeAsync("up", "--detach")).ExitCode);
        Assert.Equal("false", await platform.InspectAsync("admin-api", "{{.State.Running}}"));

        await platform.ComposeAsync("down", "--volumes", "--timeout=30");
        await AssertRestoredAsync();

        async Task<string> AssertRestoredAsync(params string[] options)
        {
            var restored = await platform.RestoreAsync([backup.TrimStart('/'), .. options]);
            Assert.True(restored.ExitCode == 0, restored.StandardOutput + restored.StandardError);
            Assert.Equal(1, await platform.GetLikesAsync(saved));
            Assert.True(await platform.IsInShopAsync(saved));
            Assert.False(await platform.IsInShopAsync(later));
            Assert.Equal("photo", await RunInPicturesAsync("tail -c 5 saved.webp", user: 10001));
            await AssertNothingIsLostAsync(new Dictionary<int, int> { [saved] = 1 });
            return restored.StandardOutput;
        }

        Task<string> RunInPicturesAsync(string script, int user = 0) =>
            platform.ComposeAsync(
                "run",
                "--rm",
                "-T",
                "--entrypoint=sh",
                "--workdir=/pictures",
                $"--user={user}",
                "pictures-folder",
                "-c",
                script
            );
    }

    [Fact]
    public async Task The_first_account_gets_the_password_from_the_secret()
    {
        var output = await platform.ComposeAsync(
            "run",
            "--rm",
            "-T",
            "admin-migrate",
            "create-superuser",
            "--no-input",
            "--username=boss",
            "--email=boss@example.com"
        );

        Assert.Contains("boss", output, StringComparison.Ordinal);
        Assert.True(await platform.CanSignInAsync("boss", platform.ReadSecret("admin-password")));
    }

    [Fact]
    public async Task No_secret_is_in_an_environment_or_a_log()
    {
        var containers = (await platform.ComposeAsync("ps", "--all", "--quiet")).Split('\n');
        var output = await Docker.RunAsync(["inspect", .. containers]) + await platform.ComposeAsync("logs");

        Assert.Equal(9, containers.Length);
        Assert.Contains("HTTP_PORTS", output, StringComparison.Ordinal);
        Assert.NotEmpty(platform.Secrets);
        Assert.DoesNotContain(platform.Secrets, secret => output.Contains(secret, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Services_have_a_read_only_file_system_and_no_capabilities()
    {
        foreach (var service in new[] { "main-api", "main-worker", "admin-api", "admin-worker" })
        {
            using var inspected = JsonDocument.Parse(await platform.InspectAsync(service, "{{json .HostConfig}}"));
            var host = inspected.RootElement;

            Assert.True(host.GetProperty("ReadonlyRootfs").GetBoolean());
            Assert.Equal("ALL", Assert.Single(host.GetProperty("CapDrop").EnumerateArray()).GetString());
            Assert.Contains(host.GetProperty("SecurityOpt").EnumerateArray(), option => option.GetString() == "no-new-privileges:true");
        }
    }

    [Fact]
    public async Task Only_the_shop_and_the_dashboard_are_published()
    {
        var published = (await platform.ComposeAsync("ps", "--format={{.Service}} {{.Ports}}"))
            .Split('\n')
            .Where(line => line.Contains("->", StringComparison.Ordinal))
            .Select(line => line.Split(' ')[0]);

        Assert.Equal(["admin-api", "main-api"], published.Order());
    }

    /// <summary>Admin.Worker sends webhooks, and Admin.Api sends mail.</summary>
    [Theory]
    [InlineData("admin-worker", true)]
    [InlineData("admin-api", true)]
    [InlineData("main-worker", false)]
    [InlineData("mysql", false)]
    [InlineData("messaging", false)]
    public async Task Only_services_that_call_other_hosts_have_a_network_with_a_route_to_them(string service, bool callsOtherHosts)
    {
        var networks = await platform.InspectAsync(service, "{{range .NetworkSettings.Networks}}{{.NetworkID}} {{end}}");

        var areInternal = await Docker.RunAsync(["network", "inspect", "--format={{.Internal}}", .. networks.Trim().Split(' ')]);

        Assert.Equal(callsOtherHosts, areInternal.Contains("false", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Monitoring_starts_only_with_its_profile()
    {
        var services = await platform.ComposeAsync("config", "--services");
        var withProfile = await platform.ComposeAsync("--profile=observability", "config", "--services");

        Assert.Equal(["alertmanager", "grafana", "prometheus"], withProfile.Split('\n').Except(services.Split('\n')).Order());
    }

    /// <summary>Asserts that every accepted like is counted, and that the command <c>reconcile</c> finds no difference between Admin and
    /// Main.</summary>
    private async Task AssertNothingIsLostAsync(IReadOnlyDictionary<int, int> accepted)
    {
        var report = await platform.ComposeAsync("exec", "-T", "admin-worker", "dotnet", "/app/Admin.Worker.dll", "reconcile");
        Assert.Contains("no differences", report, StringComparison.Ordinal);
        foreach (var (product, likes) in accepted)
        {
            await Eventually.IsTrueAsync(
                async () => await platform.GetLikesAsync(product) >= likes,
                $"{likes} likes of {product} are counted"
            );
        }

        Assert.All(accepted.Values, likes => Assert.True(likes > 0));
    }
}
