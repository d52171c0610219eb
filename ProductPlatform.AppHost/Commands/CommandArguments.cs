namespace ProductPlatform.AppHost.Commands;

/// <summary>Arguments that name a command or a worker, such as <c>--production admin-worker dead-letters list</c>.</summary>
/// <param name="Settings">The arguments before the name. They select the platform by its data folder.</param>
/// <param name="Rest">The arguments after the name.</param>
internal sealed record CommandArguments(string[] Settings, string Name, string[] Rest)
{
    /// <summary>Returns null if there are only settings and their values. eng/start-apphost has the same rule.</summary>
    public static CommandArguments? Parse(string[] args)
    {
        for (var index = 0; index < args.Length; index++)
        {
            var word = args[index];
            if (word is ['-', '-', ..] and not "--production" && !word.Contains('=', StringComparison.Ordinal))
                index++;
            else if (word is [var first, ..] && char.IsLetter(first) && word.All(letter => char.IsLetterOrDigit(letter) || letter == '-'))
                return new CommandArguments(args[..index], word, args[(index + 1)..]);
        }

        return null;
    }
}
