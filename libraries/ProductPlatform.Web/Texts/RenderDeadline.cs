using Markdig.Helpers;
using Markdig.Parsers;

namespace ProductPlatform.Web.Texts;

/// <summary>Ends the parsing of a text that takes too long. With thousands of unmatched marks, the time grows with the square of the length.</summary>
internal sealed class RenderDeadline(TimeProvider time)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    private readonly long _started = time.GetTimestamp();

    /// <exception cref="TimeoutException">The time is over.</exception>
    internal void Check()
    {
        if (time.GetElapsedTime(_started) > Limit)
            throw new TimeoutException("The text takes too long to render.");
    }

    /// <summary>Checks the deadline at each mark, and leaves the mark to the other parsers.</summary>
    internal sealed class Parser : InlineParser
    {
        public Parser() => OpeningCharacters = [.. "[]*_<`\n"];

        public override bool Match(InlineProcessor processor, ref StringSlice slice)
        {
            (processor.Context?.Properties.GetValueOrDefault(typeof(RenderDeadline)) as RenderDeadline)?.Check();
            return false;
        }
    }
}
