using System.Text.Json;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Offline;

public sealed class StandInTests
{
    [Fact]
    public async Task The_stand_ins_work_in_a_folder_with_any_name()
    {
        var checkout = Directory.CreateTempSubdirectory("C# 'and' others ").FullName;
        foreach (var path in FindBuildFiles())
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(checkout, path))!);
            File.Copy(Path.Combine(Repository.Root, path), Path.Combine(checkout, path));
        }

        await File.WriteAllTextAsync(
            Path.Combine(checkout, "Project.csproj"),
            """<Project Sdk="Microsoft.NET.Sdk"><ItemGroup><PackageReference Include="AWSSDK.SecretsManager" /></ItemGroup></Project>"""
        );

        var references = await Cli.Wrap("dotnet")
            .WithArguments(["msbuild", "Project.csproj", "-getItem:ProjectReference", "-p:AspirePackages=offline"])
            .WithWorkingDirectory(checkout)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(
            Path.Combine(checkout, "offline", "AWSSDK.SecretsManager", "AWSSDK.SecretsManager.csproj"),
            JsonElement
                .Parse(references.StandardOutput)
                .GetProperty("Items")
                .GetProperty("ProjectReference")[0]
                .GetProperty("Identity")
                .GetString()
        );
        Directory.Delete(checkout, recursive: true);
    }

    private static IEnumerable<string> FindBuildFiles() =>
        from folder in (string[])[".", "eng", "offline"]
        from file in Directory.GetFiles(Path.Combine(Repository.Root, folder))
        where Path.GetExtension(file) is ".props" or ".targets"
        select Path.GetRelativePath(Repository.Root, file);
}
