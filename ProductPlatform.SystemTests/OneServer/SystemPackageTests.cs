namespace ProductPlatform.SystemTests.OneServer;

/// <summary>
/// Takes the steps of the other stories on one host, as far as they depend on the packages of a system: systemd, MariaDB, RabbitMQ, Caddy,
/// OpenSSH and restic. Only later systems run it, in place of those stories.
/// </summary>
[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class SystemPackageTests
{
    [Fact]
    public async Task A_shop_keeps_every_product_photo_and_like_with_the_packages_of_this_system()
    {
        await using var host = await TestHost.StartAsync();
        var shop = await InstallAsync(host);
        Func<TestHost, PublicShop, Task>[] steps =
        [
            UpgradeAsync,
            CertificateSteps.RenewWithRefusedAccountAsync,
            DamageSteps.KillEachUnitAndRebootAsync,
            DamageSteps.StartBrokerWithoutRoomAsync,
            DamageSteps.ZeroFilesOfDatabaseAsync,
            DamageSteps.ZeroTableAsync,
            DamageSteps.DeleteFilesOfRunningDatabaseAsync,
            DamageSteps.KillRestoreAndLoseAccountsAndBrokerAsync,
            SettingsSteps.RestartWithSystemctlAsync,
            CopyAndRestoreAsync,
        ];
        foreach (var step in steps)
        {
            await step(host, shop);
            await shop.LikeAsync();
            await shop.AssertWholeAsync(host);
        }
    }

    private static async Task<PublicShop> InstallAsync(TestHost host)
    {
        await using var owner = await Owner.SignInAsync(await host.RunAsync(TestNetwork.Install));
        var shop = new PublicShop(await owner.AddProductAsync(TestPictures.TurnedJpeg(300, 200)));
        await host.AssertOnlyWebServerIsPublicAsync();
        await PublicShop.AssertPrivateRoutesAreClosedAsync();
        await shop.AssertWholeAsync(host);
        return shop;
    }

    private static async Task UpgradeAsync(TestHost host, PublicShop shop)
    {
        await host.RunWhilePostingAsync("productplatform upgrade /shared/second.tar.gz", shop);

        await host.RunAsync($"systemctl status productplatform-main-api | grep {TestNetwork.VersionFolder}");
    }

    private static async Task CopyAndRestoreAsync(TestHost host, PublicShop shop)
    {
        await CopySteps.CopyBySftpAndToFolderAsync(host);
        var sheet = await CopySteps.CopyToBucketAsync(host, shop);
        await CopySteps.SurviveFailuresOfBucketAsync(host, sheet);

        var restored = await host.RunAsync($"rm -r /var/backups/productplatform; {sheet.Restore[2..]} --replace </dev/null");

        Assert.Contains($"Products: {shop.Products}. Likes: {shop.Likes}.", restored, StringComparison.Ordinal);
    }
}
