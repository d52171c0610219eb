using Aspire.Hosting.Publishing;

namespace ProductPlatform.AppHost.Endpoints;

/// <summary>Adds the parameters that only a published application has. A run takes these settings from its data and its ports.</summary>
internal static class DeploymentSettings
{
    /// <summary>Passes the name of the AWS secret with the credentials of a database. With the empty default, the services don't ask AWS.</summary>
    public static IResourceBuilder<ProjectResource> WithSecretName(this IResourceBuilder<ProjectResource> service, string parameter) =>
        service.WithParameter("SECRET_NAME", parameter, "");

    /// <summary>
    /// Passes the bucket or the folder for pictures. The manifest can't describe a volume of a project, so the operator mounts the folder.
    /// </summary>
    public static IResourceBuilder<ProjectResource> WithPictureStorage(this IResourceBuilder<ProjectResource> service) =>
        service
            .WithParameter("Pictures__Folder", "pictures-folder", "/pictures")
            .WithParameter("Pictures__Bucket", "pictures-bucket", "")
            .WithParameter("Pictures__Region", "pictures-region", "")
            .WithParameter("Pictures__Endpoint", "pictures-endpoint", "")
            .WithParameter("Pictures__AccessKey", "pictures-access-key", "")
            .WithParameter("Pictures__SecretKey", "pictures-secret-key", "", isSecret: true);

    /// <summary>Sets a variable from a parameter, which several services can share.</summary>
    /// <param name="defaultValue">Null if the operator must enter a value.</param>
    public static IResourceBuilder<ProjectResource> WithParameter(
        this IResourceBuilder<ProjectResource> service,
        string variable,
        string name,
        string? defaultValue,
        bool isSecret = false
    )
    {
        var builder = service.ApplicationBuilder;
        if (!builder.ExecutionContext.IsPublishMode)
            return service;

        var parameter =
            builder.TryCreateResourceBuilder<ParameterResource>(name, out var shared) ? shared
            : defaultValue is null ? builder.AddParameter(name, isSecret)
            : builder.AddParameter(name, new FixedDefault(defaultValue), isSecret);
        return service.WithEnvironment(variable, parameter);
    }

    /// <summary>The overload of AddParameter with a text doesn't allow a default for a secret, not even an empty one.</summary>
    private sealed class FixedDefault(string value) : ParameterDefault
    {
        public override string GetDefaultValue() => value;

        public override void WriteToManifest(ManifestPublishingContext context) => context.Writer.WriteString("value", value);
    }
}
