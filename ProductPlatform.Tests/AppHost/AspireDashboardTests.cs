using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.AppHost;

/// <summary>Tests the links and commands of the platform in the Aspire dashboard.</summary>
[Collection(PlatformTests.Name)]
public sealed class AspireDashboardTests(PlatformFixture platform)
{
    [Theory]
    [InlineData("main-api", "Shop", "/")]
    [InlineData("admin-api", "Dashboard", "/admin")]
    public void The_resource_list_has_links_to_the_pages_of_each_API(string service, string text, string path)
    {
        var listed = Current(service).Snapshot.Urls.Where(url => !url.IsInternal).ToList();

        Assert.Equal([text, "API reference"], listed.Select(url => url.DisplayProperties.DisplayName));
        Assert.Equal([path, "/scalar"], listed.Select(url => new Uri(url.Url).AbsolutePath));
    }

    [Theory]
    [InlineData("main-worker")]
    [InlineData("admin-worker")]
    public void Workers_have_highlighted_commands_for_dead_letters(string worker)
    {
        var commands = Current(worker).Snapshot.Commands;

        Assert.Equal(
            ["dead-letters", "dead-letters-replay"],
            commands
                .Where(command => command.IsHighlighted && command.Name.StartsWith("dead", StringComparison.Ordinal))
                .Select(command => command.Name)
        );
    }

    [Fact]
    public async Task The_data_can_be_reset_to_the_demo_data()
    {
        using var admin = platform.Client("admin-api");
        using var main = platform.Client("main-api");
        Assert.NotNull(Current("admin-api").Snapshot.Commands.Single(command => command.Name == "reset-data").ConfirmationMessage);

        var reset = await RunAsync("reset-data");
        var seeded = await RunAsync("seed-demo-data");

        Assert.Contains("12 products and 0 users added", reset, StringComparison.Ordinal);
        Assert.Contains("0 products and 0 users added", seeded, StringComparison.Ordinal);
        var products = await Products(admin, "/api/products");
        Assert.Equal(12, products.Count);
        Assert.Equal(
            products,
            await Eventually.GetAsync(() => Products(main, "/flask/api/products"), listed => listed.SequenceEqual(products))
        );
    }

    private async Task<string> RunAsync(string command)
    {
        var result = await platform.App.ResourceCommands.ExecuteCommandAsync("admin-api", command);
        Assert.True(result.Success, result.Message);
        return result.Data!.Value;
    }

    private static async Task<List<string>> Products(HttpClient client, string path) =>
        [.. (await client.GetFromJsonAsync<Product[]>(path))!.Select(product => $"{product.Id} {product.Title}")];

    private ResourceEvent Current(string resource)
    {
        Assert.True(platform.App.Services.GetRequiredService<ResourceNotificationService>().TryGetCurrentState(resource, out var current));
        return current;
    }

    private sealed record Product(int Id, string Title);
}
