using System.Runtime.CompilerServices;

namespace ProductPlatform.Tests.Platform.Secrets;

/// <summary>
/// Keeps the AWS SDK of the tests and of the processes they start from asking the instance metadata service. On a build server in AWS, it
/// would hand out the credentials of the machine's role.
/// </summary>
internal static class NoInstanceRole
{
    [ModuleInitializer]
    internal static void DisableMetadataService() => Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
}
