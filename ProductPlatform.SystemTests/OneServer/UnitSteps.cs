namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Follows "Install only the systemd units" in docs/server/install.md. The APIs are public, without a proxy.</summary>
internal static class UnitSteps
{
    private const string Production = "/shared/first/productplatform --production";
    private const string Settings = "/etc/productplatform.env";

    public static async Task InstallAsync(TestHost host)
    {
        await host.RunAsync(
            $$"""
            mariadb --execute "CREATE DATABASE maindb; CREATE DATABASE admindb; GRANT ALL ON *.* TO platform@'127.0.0.1' IDENTIFIED BY 'test'"
            {{Production}}
            sed -Ei {{Settings}} -e 's/^ConnectionStrings__(maindb|admindb)=/&Server=127.0.0.1;User ID=platform;Password=test;Database=\1/' \
                -e 's|^ConnectionStrings__messaging=|&amqp://guest:guest@127.0.0.1|' -e 's|//localhost:5000|//{{host.Address}}:5000|'
            {{Listen("admin-api", "*:8000")}}
            {{Listen("main-api", "*:5000")}}
            {{Production}}
            printf '{{Owner.Password}}\n{{Owner.Password}}\n' | {{Production}} admin-worker create-superuser --username owner --email {{TestNetwork.Email}}
            """
        );
        await WaitUntilHealthyAsync(host, mainWorker: 5001);
        await host.RunAsync($"{Production} admin-worker reconcile");
    }

    /// <summary>The new address has a hyphen in its name, which systemd would ignore. It leaves the settings as it has found them.</summary>
    public static async Task MoveWorkerAndRebootAsync(TestHost host)
    {
        await host.RunAsync(
            $"""
            cp {Settings} /root/settings
            sed -i {Settings} -e '$ a services__main-worker__http__0=http://127.0.0.1:9001'
            {Listen("main-worker", "127.0.0.1:9001")}
            {Production}
            """
        );

        await host.RebootAsync(isPowerCut: false);

        await WaitUntilHealthyAsync(host, mainWorker: 9001);
        Assert.Equal("600", await host.RunAsync($"stat --format=%a {Settings}"));
        await host.RunAsync(
            $"""
            {Production} admin-worker reconcile
            curl --silent localhost:5000/robots.txt | grep 'Sitemap: http://{host.Address}:5000/'
            curl --silent localhost:8000/api/products | grep '"likes":2'
            cp /root/settings {Settings}
            """
        );
    }

    private static string Listen(string service, string address) =>
        $"printf '[Service]\\nEnvironment=ASPNETCORE_URLS=http://{address}\\n' | "
        + $"install -D -m 644 /dev/stdin /etc/systemd/system/productplatform-{service}.service.d/address.conf";

    private static Task WaitUntilHealthyAsync(TestHost host, int mainWorker) =>
        host.WaitUntilAsync(
            $"for port in 8000 8001 5000 {mainWorker}; do curl --silent localhost:$port/health | grep -q '^{{.status.:.healthy'; done"
        );
}
