using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.TestEnvironment;

/// <summary>Waits for a condition by checking it repeatedly.</summary>
internal static class Eventually
{
    private const int MaxShownLength = 4000;

    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private static readonly JsonSerializerOptions Readable = new()
    {
        Converters = { new JsonStringEnumConverter(), new ExceptionConverter() },
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        IncludeFields = true,
        ReferenceHandler = ReferenceHandler.IgnoreCycles,
    };

    /// <exception cref="TimeoutException">The condition did not become true in time.</exception>
    internal static async Task IsTrueAsync(Func<Task<bool>> condition, string what, TimeSpan? timeout = null, TimeSpan? pause = null)
    {
        var started = Stopwatch.GetTimestamp();
        while (!await condition())
        {
            if (Stopwatch.GetElapsedTime(started) >= (timeout ?? Timeout))
                throw new TimeoutException($"Timeout while waiting for the condition: {what}.");
            await Task.Delay(pause ?? Pause);
        }
    }

    /// <summary>Returns the first expected value.</summary>
    /// <exception cref="TimeoutException">No value was as expected in time. The message shows the last one.</exception>
    internal static async Task<T> GetAsync<T>(
        Func<Task<T>> get,
        Predicate<T> expected,
        TimeSpan? timeout = null,
        [CallerArgumentExpression(nameof(expected))] string condition = ""
    )
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var value = await get();
            if (expected(value))
                return value;
            if (Stopwatch.GetElapsedTime(started) >= (timeout ?? Timeout))
                throw new TimeoutException($"Timeout while waiting for the condition: {condition}\nLast value: {Describe(value)}");
            await Task.Delay(Pause);
        }
    }

    /// <summary>Adds a program's output to the timeout of a wait. Use it if the output isn't written to a log file.</summary>
    internal static async Task WithOutputOnTimeoutAsync(this Task wait, Func<string> output)
    {
        try
        {
            await wait;
        }
        catch (TimeoutException timeout)
        {
            throw new TimeoutException($"{timeout.Message}\nOutput:\n{output()}", timeout);
        }
    }

    private static string Describe(object? value)
    {
        string text;
        try
        {
            text = value is string plain ? $"\"{plain}\"" : JsonSerializer.Serialize(value, Readable);
        }
        catch (Exception exception) when (exception is NotSupportedException or InvalidOperationException or JsonException)
        {
            text = $"{value}";
        }

        return text.Length > MaxShownLength ? $"{text[..MaxShownLength]}… ({text.Length} characters)" : text;
    }

    /// <summary>The serializer doesn't support the properties of an exception.</summary>
    private sealed class ExceptionConverter : JsonConverter<Exception>
    {
        public override bool CanConvert(Type typeToConvert) => typeToConvert.IsAssignableTo(typeof(Exception));

        public override Exception Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException();

        public override void Write(Utf8JsonWriter writer, Exception value, JsonSerializerOptions options) =>
            writer.WriteStringValue($"{value.GetType().Name}: {value.Message}");
    }
}
