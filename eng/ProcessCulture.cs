using System.Runtime.CompilerServices;
using Culture = System.Globalization.CultureInfo;

namespace ProductPlatform;

/// <summary>Makes messages, SQL, logs and exports independent of the machine's locale. Each program compiles this file.</summary>
file static class ProcessCulture
{
    [ModuleInitializer]
    internal static void Initialize()
    {
        Culture.DefaultThreadCurrentCulture = Culture.InvariantCulture;
        Culture.DefaultThreadCurrentUICulture = Culture.InvariantCulture;

        // In the invariant mode, .NET doesn't normalize text. Passwords with accents could then be refused.
        if ("e\u0301".IsNormalized())
        {
            Console.Error.WriteLine(
                "Configuration error: ProductPlatform needs ICU. Install libicu, or use a base image that has it, and remove the variable "
                    + "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT."
            );
            Environment.Exit(1);
        }
    }
}
