using Microsoft.Extensions.Hosting;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Processes.CommandLine;

// WithoutHttpsCertificate is an evaluation API in Aspire 13.6.
#pragma warning disable ASPIRECERTIFICATES001

namespace ProductPlatform.AppHost.Endpoints;

/// <summary>Adds the services and the migrations with their common configuration.</summary>
internal static class PlatformService
{
    private const string FolderKey = "AppHost:DataFolder";

    /// <summary>Adds a project without a launch profile. Its endpoints are defined in the AppHost.</summary>
    public static IResourceBuilder<ProjectResource> AddService<TProject>(this IDistributedApplicationBuilder builder, string name)
        where TProject : IProjectMetadata, new() => builder.AddProject<TProject>(name, launchProfileName: null).WithServiceDefaults();

    /// <summary>Gives a project the configuration that all services have.</summary>
    public static IResourceBuilder<ProjectResource> WithServiceDefaults(this IResourceBuilder<ProjectResource> service)
    {
        var builder = service.ApplicationBuilder;
        // In published manifests, Aspire would trust the X-Forwarded-For header of every sender. Configure the proxies of a deployment in
        // the section Proxy.
        service.DisableForwardedHeaders();
        if (builder.ExecutionContext.IsPublishMode)
            return service;

        // Starts the built program. The default, 'dotnet run', evaluates the project again and keeps a second process running.
        if (ProjectProgram.Find(service.Resource.GetProjectMetadata()) is { } program)
            service.WithAnnotation(program);

        // Without this, a program that isn't published tells browsers not to cache its styles and scripts.
        if (!builder.Environment.IsDevelopment())
            service.WithEnvironment("EnableStaticAssetsDevelopmentCaching", "true");

        return service
            // The services don't use HTTPS. Without this, the dashboard would ask for a development certificate.
            .WithoutHttpsCertificate()
            // Resources don't inherit the environment name of the AppHost.
            .WithEnvironment("ASPNETCORE_ENVIRONMENT", builder.Environment.EnvironmentName)
            .WithEnvironment("DOTNET_ENVIRONMENT", builder.Environment.EnvironmentName)
            .WithEnvironment(PrintedCommands.PrefixVariable, CommandPrefix.Create(builder))
            // The AppHost provides the databases. Without an empty name, a service in Production would ask AWS for its default secret.
            .WithEnvironment("SECRET_NAME", builder.Configuration["SECRET_NAME"] ?? "")
            .WithEnvironment(
                "Pictures__Folder",
                builder.Configuration["Pictures:Folder"] ?? Path.Combine(builder.GetDataFolder(), "pictures")
            );
    }

    /// <summary>Adds an endpoint without the orchestrator's proxy, which can lose a program that is started again.</summary>
    public static IResourceBuilder<ProjectResource> WithWorkerEndpoint(this IResourceBuilder<ProjectResource> worker) =>
        worker.WithHttpEndpoint(isProxied: worker.ApplicationBuilder.ExecutionContext.IsPublishMode);

    /// <summary>Sets the data directory of this run, in which the services store their files.</summary>
    public static void UseDataFolder(this IDistributedApplicationBuilder builder, string folder) =>
        builder.Configuration[FolderKey] = folder;

    public static string GetDataFolder(this IDistributedApplicationBuilder builder) =>
        builder.Configuration[FolderKey] ?? throw new InvalidOperationException("The servers must be added before the services.");

    /// <exception cref="DistributedApplicationException">The databases have only a part of a backup.</exception>
    public static void RequireCompleteData(this IDistributedApplicationBuilder builder)
    {
        if (builder.ExecutionContext.IsRunMode && File.Exists(Path.Combine(builder.GetDataFolder(), Installation.RestoreMarker)))
        {
            throw new DistributedApplicationException(
                $"A restore into {builder.GetDataFolder()} was interrupted. Repeat it before you start."
            );
        }
    }

    /// <summary>Adds a secret that is generated once and stored in the user secrets of the AppHost.</summary>
    public static IResourceBuilder<ParameterResource> AddSecret(this IDistributedApplicationBuilder builder, string name) =>
        // Special characters would have to be escaped in connection strings and URLs.
        builder.AddParameter(name, new GenerateParameterDefault { MinLength = 22, Special = false }, secret: true, persist: true);
}
