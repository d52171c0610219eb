using System.Xml.Linq;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

public sealed class RuntimeVersionTests
{
    [Theory]
    [InlineData("11.0.0", false)]
    [InlineData("11.0.100", true)]
    [InlineData("12.0.0-rc.1.27425.128", false)]
    public async Task Archives_and_images_get_the_runtime_of_the_SDK_only_if_it_is_a_later_patch(string bundled, bool isTaken)
    {
        var minimum = XDocument.Load(Path.Combine(Repository.Root, "eng/Images.props")).Descendants("MinimumRuntimeVersion").Single().Value;

        var result = await Cli.Wrap("dotnet")
            .WithArguments([
                "msbuild",
                "deploy/archive/Runtime.proj",
                "-nodeReuse:false",
                $"-p:BundledNETCoreAppPackageVersion={bundled}",
                "-getProperty:ContainerBaseImage",
                "-getItem:PackageDownload",
            ])
            .WithWorkingDirectory(Repository.Root)
            .ExecuteBufferedAsync();

        var expected = isTaken ? bundled : minimum;
        Assert.Contains($"/aspnet:{expected}-", result.StandardOutput, StringComparison.Ordinal);
        Assert.Contains($"\"[{expected}]\"", result.StandardOutput, StringComparison.Ordinal);
    }
}
