using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using ProductPlatform.AppHost.Endpoints;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.Testing;
using ProductPlatform.Testing.Servers;

namespace ProductPlatform.Tests.AppHost;

public sealed class DataSetTests
{
    [Theory]
    [InlineData(true, "--environment=Production")]
    [InlineData(true, "--environment=Development", "--DataSet=production")]
    [InlineData(false, "--environment=Development")]
    [InlineData(false, "--environment=Production", "--DataSet=development")]
    [InlineData(false, "--environment=Production", "--DataDirectory=elsewhere")]
    public async Task Production_has_its_own_folder_unless_another_is_configured(bool isSeparate, params string[] arguments)
    {
        var builder = await AddExternalServersAsync(arguments);

        var separate = Path.Combine(Repository.Root, ".data", "production", "pictures");
        Assert.Equal(isSeparate ? separate : null, builder.Configuration["Pictures:Folder"]);
    }

    [Fact]
    public async Task An_unknown_data_set_is_refused()
    {
        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => AddExternalServersAsync("--DataSet=live"));

        Assert.Equal("DataSet = 'live' is not valid. Use development or production.", error.Message);
    }

    [Fact]
    public void Production_has_its_own_volumes()
    {
        var container = PartialAppHost.Create().AddContainer("mysql", "mysql").WithVolume("data", "/var/lib/mysql").Resource;

        DataSet.UseProductionVolumes(container);

        var volume = Assert.Single(container.Annotations.OfType<ContainerMountAnnotation>());
        Assert.Equal(("data-production", "/var/lib/mysql"), (volume.Source, volume.Target));
    }

    private static async Task<IDistributedApplicationBuilder> AddExternalServersAsync(params string[] arguments)
    {
        var builder = PartialAppHost.Create([
            "--DcpPublisher:RandomizePorts=true",
            "--ConnectionStrings:maindb=a",
            "--ConnectionStrings:admindb=b",
            "--ConnectionStrings:messaging=c",
            .. arguments,
        ]);
        // The test process has a folder of its own.
        builder.Configuration["Pictures:Folder"] = null;
        await DataSet.AddServersAsync(builder, await Ports.ChooseAsync(builder));
        return builder;
    }
}
