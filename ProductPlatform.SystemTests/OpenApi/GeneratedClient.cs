using System.Runtime.Loader;
using CliWrap;
using CliWrap.Buffered;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using NJsonSchema.CodeGeneration.CSharp;
using NSwag;
using NSwag.CodeGeneration.CSharp;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OpenApi;

/// <summary>Generates a C# client from an OpenAPI document and compiles it with a program that uses it.</summary>
internal static class GeneratedClient
{
    /// <summary>Runs <c>Use.RunAsync(http)</c> of the program with a client of NSwag.</summary>
    internal static async Task<string> RunAsync(string document, string program, HttpClient http) =>
        await RunAsync([await FromNSwagAsync(document, CSharpJsonLibrary.SystemTextJson)], program, http);

    /// <summary>Runs <c>Use.RunAsync(http)</c> of the program with the source files of a client.</summary>
    internal static async Task<string> RunAsync(string[] client, string program, HttpClient http)
    {
        var context = new AssemblyLoadContext(nameof(GeneratedClient), isCollectible: true);
        try
        {
            using var assembly = Compile([.. client, program]);
            var run = context.LoadFromStream(assembly).GetType("Use")!.GetMethod("RunAsync")!;
            return await (Task<string>)run.Invoke(null, [http])!;
        }
        finally
        {
            context.Unload();
        }
    }

    /// <summary>Returns the source of the class <c>Generated.Client</c>.</summary>
    internal static async Task<string> FromNSwagAsync(string document, CSharpJsonLibrary library)
    {
        var settings = new CSharpClientGeneratorSettings
        {
            ClassName = "Client",
            GenerateOptionalParameters = true,
            CSharpGeneratorSettings = { Namespace = "Generated", JsonLibrary = library },
        };
        return new CSharpClientGenerator(await OpenApiDocument.FromJsonAsync(document), settings).GenerateFile();
    }

    /// <summary>Returns the source files of the class <c>Generated.ApiClient</c>.</summary>
    internal static async Task<string[]> FromKiotaAsync(string document)
    {
        using var files = new TemporaryData();
        files.Add("api.json", document);
        var dotnet = Cli.Wrap("dotnet")
            .WithWorkingDirectory(Repository.Root)
            .WithEnvironmentVariables(variables =>
                variables.Set("KIOTA_OFFLINE_ENABLED", "true").Set("KIOTA_CLI_TELEMETRY_OPTOUT", "true")
            );
        await dotnet.WithArguments(["tool", "restore"]).ExecuteBufferedAsync();
        await dotnet
            .WithArguments([
                "kiota",
                "generate",
                "-l",
                "CSharp",
                "-n",
                "Generated",
                "-d",
                Path.Combine(files.Folder, "api.json"),
                "-o",
                files.Folder,
            ])
            .ExecuteBufferedAsync();
        return await Task.WhenAll(
            Directory.GetFiles(files.Folder, "*.cs", SearchOption.AllDirectories).Select(file => File.ReadAllTextAsync(file))
        );
    }

    private static MemoryStream Compile(string[] sources)
    {
        var platform = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator);
        var compilation = CSharpCompilation.Create(
            "GeneratedClient" + Guid.NewGuid().ToString("N"),
            sources.Select(source => CSharpSyntaxTree.ParseText(source)),
            platform.Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
        );
        var assembly = new MemoryStream();
        var result = compilation.Emit(assembly);
        Assert.Empty(result.Diagnostics.Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error));
        assembly.Position = 0;
        return assembly;
    }
}
