using System.Runtime.CompilerServices;

namespace ProductPlatform.Tests.Fixtures.Secrets;

/// <summary>
/// Disables the instance metadata service for the AWS SDK in the tests and their child processes. On a build server in AWS, the SDK would
/// otherwise use the credentials of the machine's role.
/// </summary>
internal static class NoInstanceRole
{
    [ModuleInitializer]
    internal static void DisableMetadataService() => Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
}
