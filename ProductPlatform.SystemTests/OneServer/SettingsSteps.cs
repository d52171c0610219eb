using System.Net;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.OneServer.Advice;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>The steps of <see cref="LongLivedServerTests"/> in which the owner edits the settings.</summary>
internal static class SettingsSteps
{
    private const string Settings = "/etc/productplatform.env";
    private const string Restart = "productplatform restart";
    private const string Secret = "Schluessel-4711";

    public static async Task GiveWrongValuesAsync(TestHost host, PublicShop shop)
    {
        const string processes = "systemctl show --property=MainPID productplatform-{admin,main}-{api,worker}";
        (string Line, string Command, string Problem)[] mistakes =
        [
            ("Catalogue__Megabytes=32MB", Restart, "'Catalogue__Megabytes' is not valid. Write a whole number"),
            ("RateLimits__SignInsPerMinute=-1", Restart, "SignInsPerMinute must be between"),
            ("Retention__AuditLog=one year", Restart, "'Retention__AuditLog' is not valid. Write a duration"),
            ("Retention__RemovedLikes=30d", Restart, "'Retention__RemovedLikes' is not valid. Write a duration"),
            ($"Smtp:Password={Secret}", Restart, "must begin with 'Smtp__Password='"),
            ("LikeLimits__PagePerMinute=0", "productplatform upgrade /shared/first", "PagePerMinute must be between 1"),
            ("Proxy__Hops=many", "productplatform rollback", "Proxy__Hops = 'many' is not a number"),
        ];
        var before = await host.RunAsync(processes);
        foreach (var (line, command, problem) in mistakes)
        {
            var refusal = await FailWhileBrowsingAsync(host, shop, $"echo '{line}' >>{Settings}; {command}");
            Assert.Contains(problem, refusal, StringComparison.Ordinal);
            Assert.DoesNotContain(Secret, refusal, StringComparison.Ordinal);
            if (command == Restart)
                Assert.Contains(problem, await host.FailAsync("productplatform status"), StringComparison.Ordinal);
            await host.RunAsync($"sed -i '$d' {Settings}");
        }

        Assert.Equal(before, await host.RunAsync(processes));
        await host.FailAsync($"journalctl | grep {Secret}");
    }

    /// <summary>The value is valid, but the database server has this port.</summary>
    public static async Task GiveValueThatFailsAtTheStartAsync(TestHost host, PublicShop shop)
    {
        var working = await host.RunAsync($"echo Server__KeepDays=20 >>{Settings}; sha256sum {Settings}");

        var failure = await FailWhileBrowsingAsync(host, shop, $"echo Management__Port=3306 >>{Settings}; {Restart}");

        Assert.Contains("The shop runs with the last working settings", failure, StringComparison.Ordinal);
        Assert.Contains(":3306: address already in use", failure, StringComparison.Ordinal);
        Assert.DoesNotContain("offline", failure, StringComparison.Ordinal);
        Assert.Equal(working, await host.RunAsync($"sha256sum {Settings}"));
        Assert.Equal("Management__Port=3306\n600", await host.RunAsync($"tail -n 1 {Settings}.failed; stat --format=%a {Settings}.failed"));
        await host.RunAsync($"{FindCommand(failure)} --lines 2000 | grep --count 'address already in use'");
        await host.FailAsync("productplatform logs main-api | grep 'address already in use'");
    }

    public static async Task ChangeAsync(TestHost host, PublicShop shop)
    {
        const string warning = "Did you mean SignIn__RequireSecondFactor?";
        var restart = FindCommand(await host.RunAsync($"grep 'After a change' {Settings}"));
        using var client = new Visitor(shop.Dashboard);
        Assert.Equal(200, await client.StatusAsync("/openapi/v1.json"));

        await host.RunAsync($"printf 'Management__Key=Schlüssel-für-den-Betrieb\\nSignIn__RequireSecondFaktor=true\\n' >>{Settings}");
        await host.RunAsync("systemctl stop productplatform-backup.timer");
        var status = await host.FailAsync("productplatform status");
        Assert.Equal((restart, restart), (FindCommand(status, "Backup"), FindCommand(status, "has changed")));
        await host.RunAsync($"{FindCommand(status, "Logs")} | grep --count 'Started productplatform'");
        Assert.Contains(warning, await host.RunWhilePostingAsync(restart, shop), StringComparison.Ordinal);

        Assert.Equal(401, await client.StatusAsync("/openapi/v1.json"));
        Assert.Contains(warning, await host.RunAsync("productplatform status"), StringComparison.Ordinal);
        // After a rollback, the last release couldn't send a key with umlauts.
        await host.RunAsync($"sed -i '/Faktor/d; /^Management__Key/d' {Settings}");
    }

    public static async Task AddMailServerAsync(TestHost host, PublicShop shop)
    {
        await using var mail = new MailServer(address: IPAddress.Parse(TestNetwork.OwnAddress));
        var lines = mail.Settings.Select(setting => $"{setting.Key.Replace(":", "__", StringComparison.Ordinal)}={setting.Value}");
        await host.RunAsync($"cat >>{Settings} <<'END'\n{string.Join('\n', lines)}\nSmtp__Password={Secret}\nEND");

        Assert.Contains("Check Smtp__User and Smtp__Password", await FailWhileBrowsingAsync(host, shop, Restart), StringComparison.Ordinal);
        await host.RunAsync($"sed -i '$d' {Settings}");
        await host.RunAsync(FindCommand(await host.RunAsync("productplatform status"), "Alerts"));
        Assert.Contains("shop.test: test mail", mail.SentTo(TestNetwork.Email).Select(sent => sent.Subject));

        // The timer would forget a failed mail whose problem has ended. The restart below starts it again.
        await host.RunAsync(
            """
            systemctl stop productplatform-watch.timer productplatform-watch
            echo '{ "open": {}, "failure": { "time": "2027-01-01T00:00:00Z", "reason": "No answer." } }' >/run/productplatform/open-alerts-2.json
            """
        );
        await host.RunAsync($"{FindCommand(await host.FailAsync("productplatform status"), "Alerts")} && productplatform status");

        await host.RunAsync(
            $"""
            productplatform logs main-worker --follow >/root/followed &
            echo Smtp:Password={Secret} >>{Settings} && systemctl restart productplatform-main-worker
            sed -i /^Smtp/d {Settings} && {Restart}
            until grep --quiet 'is refused, so the last working settings apply' /root/followed; do kill -0 $!; sleep 0.1; done
            kill $! && wait $!
            """
        );
        await host.FailAsync($"journalctl | grep {Secret}");
    }

    /// <summary>The owner forgets <c>restart</c>, or ignores its refusal.</summary>
    public static async Task MistypeAndRebootAsync(TestHost host, PublicShop shop)
    {
        await host.FailAsync($"echo Catalogue__Megabytes=32MB >>{Settings} && {Restart}");
        await host.RunAsync("systemctl kill --signal=KILL --kill-whom=main productplatform-main-api");
        await host.WaitUntilAsync("curl --fail --silent http://127.0.0.1:5000/ready");

        await host.RunAsync($"echo Smtp:Password={Secret} >>{Settings}");
        await host.RebootAsync(isPowerCut: true);
        await host.WaitUntilAsync("productplatform status | grep 'all four are healthy'");
        await shop.LikeAsync();
        await shop.AssertFoundAsync();
        Assert.Matches("PROBLEM +Settings .* use the last working settings", await host.FailAsync("productplatform status"));
        using var staff = await shop.SignInAsync();
        Assert.Contains("The server has refused a change of its settings", await staff.ReadAsync("/admin"), StringComparison.Ordinal);
        await host.FailAsync($"journalctl | grep {Secret}");
        const string expired = "/var/backups/productplatform/20200101T000000Z";
        await host.FailAsync($"mkdir {expired} && grep {Secret} $(productplatform backup 2>/dev/null)/secrets/productplatform.env");
        await host.RunAsync($"rmdir {expired}");
        await host.RunAsync($"sed -i '/32MB/d; /^Smtp:/d' {Settings}");
    }

    public static async Task RestartWithSystemctlAsync(TestHost host, PublicShop shop)
    {
        const string restart = "systemctl restart productplatform-{admin,main}-{api,worker}";
        await host.RunAsync($"echo Catalogue__Megabytes=48 >>{Settings} && {restart}");
        await host.RunAsync(
            "grep --null-data Megabytes=48 /proc/$(systemctl show --value --property=MainPID productplatform-main-api)/environ"
        );
        await host.WaitUntilAsync("productplatform watch && productplatform status | grep '^ok *Settings'");

        // This value passes the check, but the database server has the port.
        await host.RunAsync($"echo Management__Port=3306 >>{Settings} && {restart}");
        await host.WaitUntilAsync("productplatform watch; productplatform status | grep \"doesn't start with the changed settings\"");
        await host.WaitUntilAsync("productplatform status | grep 'all four are healthy'");
        await host.RunAsync($"productplatform check-settings && echo '# Another edit' >>{Settings} && {restart}");
        await host.FailAsync("grep Management__Port /var/lib/productplatform-server/applied.env");
        await host.RunAsync($"sed -i /^Management__Port/d {Settings}");
        await shop.AssertWholeAsync(host);
    }

    public static async Task RestoreAfterDeletingLinesAsync(TestHost host, PublicShop shop)
    {
        var backup = await host.RunAsync(
            $"printf 'Storefront__ApiKeys=revoked-key-0123456789\\nPageCache__Megabytes=32MB\\n' >>{Settings}; productplatform backup 2>/dev/null"
        );
        var today = await host.RunAsync($"sed -i '/^Storefront__ApiKeys/d; /^PageCache/d' {Settings}; sha256sum {Settings}");

        var restored = await host.RunAsync($"productplatform restore {backup} --replace --no-backup");

        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", restored, StringComparison.Ordinal);
        Assert.Contains("has: Storefront__ApiKeys, PageCache__Megabytes", restored, StringComparison.Ordinal);
        Assert.Equal(today, await host.RunAsync($"sha256sum {Settings}"));
    }

    private static async Task<string> FailWhileBrowsingAsync(TestHost host, PublicShop shop, string script)
    {
        var failing = host.FailAsync(script);
        await shop.BrowseAsync(until: failing);
        return await failing;
    }
}
