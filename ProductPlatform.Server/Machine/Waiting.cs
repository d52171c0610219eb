namespace ProductPlatform.Server.Machine;

internal static class Waiting
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Repeats a check until it passes. Returns false if it still fails after the timeout.</summary>
    public static async Task<bool> UntilAsync(Func<Task<bool>> check, TimeSpan timeout, CancellationToken cancellationToken) =>
        await UntilSolvedAsync(async () => await check() ? null : "", timeout, cancellationToken) is null;

    /// <summary>Repeats a check until it finds no problem.</summary>
    /// <returns>The last problem, if there is still one after the timeout.</returns>
    public static async Task<string?> UntilSolvedAsync(
        Func<Task<string?>> findProblem,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var started = TimeProvider.System.GetTimestamp();
        while (await findProblem() is { } problem)
        {
            if (TimeProvider.System.GetElapsedTime(started) >= timeout)
                return problem;
            await Task.Delay(Interval, cancellationToken);
        }

        return null;
    }
}
