using Microsoft.EntityFrameworkCore;
using ProductPlatform.Operations.Backups;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests the backup and the restore that all ways to run share.</summary>
[Trait("Category", "BothServers")]
public sealed class RestoredBackupTests
{
    [Fact]
    public async Task Another_installation_gets_the_products_likes_and_pictures_of_a_backup_and_holds_its_webhooks()
    {
        await using var original = await FullPlatform.StartAsync();
        var vase = await original.CreateProductAsync("It's a \"vase\" 🏺");
        await original.WaitUntilProductsMatchAsync();
        await original.LikeAsync(vase, user: 1);
        await original.LikeAsync(vase, user: 2);
        await using var receiver = await WebhookReceiver.StartAsync();
        await receiver.SubscribeAsync(original.Scenario);
        await using var source = new ScenarioPlatform(original.Scenario);
        source.Files.Add("pictures/a.webp", "picture");
        var folder = (await source.BackUpAsync()).Folder;

        await using var other = await Scenario.CreateAsync();
        await using var target = new ScenarioPlatform(other);
        var backup = await Operations.Backups.Backup.OpenAsync(folder, CancellationToken.None);
        await new Restoration(target, backup, TextWriter.Null).RunAsync(CancellationToken.None);

        await using var admin = other.OpenAdmin();
        await using var main = other.OpenMain();
        var product = await admin.Products.SingleAsync();
        Assert.Equal((vase, "It's a \"vase\" 🏺", 2UL), (product.Id, product.Title, product.Likes));
        Assert.Equal(product.Content, (await main.Products.SingleAsync()).Content);
        Assert.Equal(2, await main.Database.SqlQuery<int>($"SELECT COUNT(*) AS Value FROM product_user").SingleAsync());
        Assert.Equal("picture", await File.ReadAllTextAsync(Path.Combine(target.PictureFolder, "a.webp")));
        Assert.True((await admin.Webhooks.SingleAsync()).IsHeld);
        Assert.False(File.Exists(target.RestoreMarker));
    }
}
