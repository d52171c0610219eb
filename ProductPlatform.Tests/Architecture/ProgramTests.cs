using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Architecture;

public sealed class ProgramTests
{
    private const int MaxLines = 45;

    [Theory]
    [InlineData("Admin.Api")]
    [InlineData("Admin.Worker")]
    [InlineData("Main.Api")]
    [InlineData("Main.Worker")]
    [InlineData("ProductPlatform.Server")]
    public void A_program_fits_on_a_screen(string project)
    {
        var program = Repository.Files("Program.cs").Single(file => Repository.GetRelativePath(file) == $"{project}/Program.cs");

        Assert.InRange(File.ReadLines(program).Count(), 1, MaxLines);
    }
}
