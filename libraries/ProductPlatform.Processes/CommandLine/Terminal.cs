namespace ProductPlatform.Processes.CommandLine;

/// <summary>Reads input from the terminal, or lines from redirected input.</summary>
public static class Terminal
{
    /// <summary>Asks a question. Returns <paramref name="suggestion"/> for an empty answer, and null at the end of the input.</summary>
    public static string? Ask(string question, string suggestion = "")
    {
        Console.Write(suggestion.Length == 0 ? $"{question}: " : $"{question} [{suggestion}]: ");
        var answer = Console.ReadLine()?.Trim();
        return answer == "" ? suggestion : answer;
    }

    /// <summary>Asks for a password twice without displaying it. Returns null at the end of the input.</summary>
    public static string? AskPassword()
    {
        while (true)
        {
            if (AskHidden("Password") is not { } password || AskHidden("Password (again)") is not { } again)
                return null;
            if (password == again)
                return password;
            Console.Error.WriteLine("Error: Your passwords didn't match.");
        }
    }

    /// <summary>Asks for a secret without displaying it. Returns null at the end of the input.</summary>
    public static string? AskHidden(string question)
    {
        Console.Write($"{question}: ");
        if (Console.IsInputRedirected)
            return Console.ReadLine();

        var typed = new System.Text.StringBuilder();
        while (Console.ReadKey(intercept: true) is { Key: not ConsoleKey.Enter } key)
        {
            if (key.Key == ConsoleKey.Backspace)
                typed.Length = Math.Max(0, typed.Length - 1);
            else if (!char.IsControl(key.KeyChar))
                typed.Append(key.KeyChar);
        }

        Console.WriteLine();
        return typed.ToString();
    }
}
