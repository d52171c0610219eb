using Aspire.Hosting.Testing;
using Microsoft.Extensions.Configuration.UserSecrets;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

// The path of the user secrets is an evaluation API in Aspire 13.6.
#pragma warning disable ASPIREUSERSECRETS001

namespace ProductPlatform.SystemTests.AppHost;

/// <summary>Starts the AppHost without arguments, as the usual test of an Aspire application does.</summary>
public sealed class TestingBuilderTests
{
    [Fact]
    public async Task A_test_gets_temporary_data_secrets_and_ports_and_leaves_nothing()
    {
        string[] temporary;
        await using (var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.ProductPlatform_AppHost>())
        {
            temporary = [builder.Configuration["AppHost:DataFolder"]!, builder.UserSecretsManager.FilePath];
            Assert.StartsWith(Path.GetTempPath(), temporary[0], StringComparison.Ordinal);
            Assert.DoesNotContain(Path.Combine(Repository.Root, ".data"), temporary[0], StringComparison.Ordinal);
            Assert.NotEqual(PathHelper.GetSecretsPathFromSecretsId("productplatform-apphost"), temporary[1]);
            builder.LogToFile("testing-builder");

            await using var app = await builder.BuildAsync();
            await app.StartAsync();
            await app.ResourceNotifications.WaitForResourceHealthyAsync("main-api").WaitAsync(TimeSpan.FromMinutes(10));
            using var shop = app.CreateHttpClient("main-api", "http");
            using var response = await shop.GetAsync("/storefront/v1/products");

            response.EnsureSuccessStatusCode();
            Assert.NotEqual(5000, shop.BaseAddress!.Port);
            Assert.Contains("mysql-password", await File.ReadAllTextAsync(temporary[1]), StringComparison.Ordinal);
        }

        Assert.DoesNotContain(temporary, Path.Exists);
    }

    [Fact]
    public async Task A_test_that_only_reads_the_model_leaves_nothing()
    {
        string folder;
        await using (var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.ProductPlatform_AppHost>())
            folder = builder.Configuration["AppHost:DataFolder"]!;

        await Eventually.IsTrueAsync(() => Task.FromResult(!Directory.Exists(folder)), "the data is deleted", TimeSpan.FromSeconds(20));
    }
}
