using System.Diagnostics;
using System.Globalization;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Checks properties with generated input. Each case has its own seed, so <c>FUZZ_SEED</c> can begin with one that failed.</summary>
internal static class Fuzzing
{
    /// <summary>Runs a number of cases, or as many as fit into <c>FUZZ_SECONDS</c>.</summary>
    internal static void Run(ITestOutputHelper output, int cases, params Action<Random>[] properties)
    {
        var first = ReadSetting("FUZZ_SEED") ?? 1;
        var seconds = ReadSetting("FUZZ_SECONDS");
        var watch = Stopwatch.StartNew();
        var seed = first;
        for (; seconds is null ? seed < first + cases : watch.Elapsed.TotalSeconds < seconds; seed++)
        {
            foreach (var property in properties)
            {
                if (Record.Exception(() => property(new Random(seed))) is { } failure)
                    throw new XunitException($"{property.Method.Name} fails with FUZZ_SEED={seed}.", failure);
            }
        }

        output.WriteLine($"The seeds {first} to {seed - 1} passed.");
    }

    internal static T Pick<T>(this Random random, params T[] choices) => choices[random.Next(choices.Length)];

    /// <summary>Joins up to a number of generated pieces.</summary>
    internal static string Join(this Random random, int maxCount, Func<string> piece) =>
        string.Concat(Enumerable.Range(0, random.Next(maxCount + 1)).Select(_ => piece()));

    /// <summary>Replaces a short piece of the text by another text, or repeats it.</summary>
    internal static string Mutate(this Random random, string text, string[] pieces)
    {
        var start = random.Next(text.Length + 1);
        var end = Math.Min(text.Length, start + random.Pick(0, 1, 1, 2, 20));
        return text[..start] + (random.Next(5) == 0 ? text[start..end] + text[start..end] : random.Pick(pieces)) + text[end..];
    }

    private static int? ReadSetting(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? int.Parse(value, CultureInfo.InvariantCulture) : null;
}
