using System.Runtime.InteropServices;
using ProductPlatform.Operations;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Monitoring;

namespace ProductPlatform.UnitTests.OneServer;

public sealed class SystemCheckTests
{
    [Theory]
    [InlineData("debian", "12", Architecture.X64)]
    [InlineData("debian", "13", Architecture.Arm64)]
    [InlineData("ubuntu", "24.04", Architecture.X64)]
    [InlineData("ubuntu", "26.04", Architecture.X64)]
    public void A_system_of_the_manual_is_accepted(string id, string version, Architecture architecture) =>
        Assert.Null(SystemCheck.Run(Describe(id, version), architecture, hasInstallation: false));

    [Theory]
    [InlineData("debian", "14")]
    [InlineData("debian", "")]
    [InlineData("ubuntu", "25.10")]
    [InlineData("ubuntu", "28.04")]
    public void A_later_system_gets_a_warning(string id, string version) =>
        Assert.EndsWith(
            $"tried on {id} {version}.",
            SystemCheck.Run(Describe(id, version), Architecture.X64, hasInstallation: false),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("debian", "11", Architecture.X64)]
    [InlineData("ubuntu", "22.04", Architecture.X64)]
    [InlineData("fedora", "44", Architecture.X64)]
    [InlineData("debian", "13", Architecture.Arm)]
    public void Another_system_is_refused_unless_it_has_the_shop(string id, string version, Architecture architecture)
    {
        var error = Assert.Throws<OperationException>(() => SystemCheck.Run(Describe(id, version), architecture, hasInstallation: false));

        Assert.Contains($"This is {id} {version} on {architecture}. Use Debian 12", error.Message, StringComparison.Ordinal);
        Assert.NotNull(SystemCheck.Run(Describe(id, version), architecture, hasInstallation: true));
    }

    [Theory]
    [InlineData(0, "^ok +Programs +built today, with .NET 11.0.1$")]
    [InlineData(60, "^ok +Programs +built 60 days ago, with .NET 11.0.1$")]
    [InlineData(61, "^note +Programs +built 61 days ago.* upgrade")]
    public void An_old_build_gets_the_advice_to_upgrade(int days, string line)
    {
        var built = new DateOnly(2026, 12, 31);

        Assert.Matches(line, UpdateStatus.DescribeBuild(built, "11.0.1", built.AddDays(days)).ToString());
    }

    private static string Describe(string id, string version) => $"ID={id}\nVERSION_ID=\"{version}\"\nPRETTY_NAME=\"{id} {version}\"";
}
