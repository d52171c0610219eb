using System.Globalization;
using CsCheck;

namespace ProductPlatform.Fixtures.Typing;

/// <summary>Checks properties with the same values in each run. The seed of CsCheck's <c>Sample</c> fixes only the first value.</summary>
internal static class Properties
{
    private static readonly ulong Seed = Environment.GetEnvironmentVariable("FUZZ_SEED") is { Length: > 0 } seed
        ? ulong.Parse(seed, CultureInfo.InvariantCulture)
        : 1;

    /// <summary>Returns values for a test that awaits each check.</summary>
    internal static T[] Draw<T>(this Gen<T> generator, int count) => generator.Array[count].Generate(new PCG(1, Seed), null, out _);

    /// <summary>Fails with a small value for which the assertion fails.</summary>
    internal static void ForAll<T>(this Gen<T> generator, Action<T> assert, int count = 2000)
    {
        var random = new PCG(1, Seed);
        for (var index = 0; index < count; index++)
        {
            var state = random.ToString();
            var value = generator.Generate(random, null, out _);
            if (Record.Exception(() => assert(value)) is not { } failure)
                continue;

            generator.Sample(assert, seed: state, iter: count, threads: 1);
            Assert.Fail($"The property failed only once for {value}: {failure}");
        }
    }
}
