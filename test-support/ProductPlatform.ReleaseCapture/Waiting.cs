using System.Runtime.CompilerServices;

namespace ProductPlatform.ReleaseCapture;

internal static class Waiting
{
    /// <exception cref="TimeoutException">The condition wasn't true within two minutes.</exception>
    public static async Task UntilAsync(Func<Task<bool>> condition, [CallerArgumentExpression(nameof(condition))] string text = "")
    {
        var end = DateTime.UtcNow.AddMinutes(2);
        while (!await condition())
        {
            if (DateTime.UtcNow > end)
                throw new TimeoutException($"Timeout while waiting for the condition: {text}");
            await Task.Delay(TimeSpan.FromMilliseconds(250));
        }
    }
}
