namespace ProductPlatform.SystemTests.Logs;

public sealed class ConsoleLogTests
{
    private const string Information = """
        info: Microsoft.Hosting.Lifetime[0]
              Application is shutting down...
        """;

    private const string KestrelWarning = """
        warn: Microsoft.AspNetCore.Server.Kestrel[0]
              => ConnectionId:0HNR9FTT44UU4
              Connection processing ended abnormally.
              System.InvalidOperationException: Reading is already in progress.
                 at System.IO.Pipelines.ThrowHelper.ThrowInvalidOperationException_AlreadyReading()
                 at Microsoft.AspNetCore.Server.Kestrel.Core.Internal.Http.Http1Connection.BeginRead(ValueTask`1& awaitable)
        """;

    [Theory]
    [InlineData($"{KestrelWarning}\n{Information}")]
    [InlineData($"{Information}\n{KestrelWarning}")]
    public void The_known_warning_of_Kestrel_is_no_problem_at_any_position(string output) => Assert.Empty(ConsoleLog.FindProblems(output));

    [Theory]
    [InlineData("warn: Microsoft.AspNetCore.Server.Kestrel[0]\n      Connection processing ended abnormally.")]
    [InlineData("fail: Main.Api[1]\n      The like was not saved.")]
    [InlineData("crit: Main.Api[1]\n      The service stops.")]
    [InlineData("info: Main.Api[1]\n      System.TimeoutException: The operation has timed out.")]
    [InlineData("Stack overflow.\n   at Program.Main()")]
    public void Another_problem_is_returned_with_all_its_lines(string entry) =>
        Assert.Equal([entry], ConsoleLog.FindProblems($"{KestrelWarning}\n{entry}\n{Information}"));
}
