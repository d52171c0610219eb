using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace Admin.Data.Users;

/// <summary>Rejects passwords that are short, common, entirely numeric or similar to the user's details.</summary>
internal sealed partial class PasswordRules : IPasswordValidator<User>
{
    private const int MinLength = 8;
    private const double MaxSimilarity = 0.7;

    public Task<IdentityResult> ValidateAsync(UserManager<User> manager, User user, string? password)
    {
        var errors = FindErrors(user, password ?? "")
            .Select(sentence => new IdentityError { Code = "Password", Description = sentence })
            .ToArray();
        return Task.FromResult(errors.Length == 0 ? IdentityResult.Success : IdentityResult.Failed(errors));
    }

    internal static IEnumerable<string> FindErrors(User user, string password)
    {
        (string Label, string? Value)[] details = [("username", user.UserName), ("name", user.Name), ("email address", user.Email)];
        if (details.FirstOrDefault(detail => detail.Value is { } value && IsSimilar(password, value)).Label is { } label)
            yield return $"The password is too similar to the {label}.";
        if (password.Length < MinLength)
            yield return $"This password is too short. It must contain at least {MinLength} characters.";
        if (CommonPasswords.Contains(password))
            yield return "This password is too common.";
        if (password.Length > 0 && password.All(char.IsDigit))
            yield return "This password is entirely numeric.";
    }

    /// <summary>Compares the password with the whole value and with each of its words.</summary>
    private static bool IsSimilar(string password, string value)
    {
        var secret = PastedText.Clean(password).ToLowerInvariant();
        var detail = PastedText.Clean(value).ToLowerInvariant();
        return Words()
            .Split(detail)
            .Append(detail)
            .Any(part => part.Length >= 3 && part.Length * 10 >= secret.Length && GetSimilarity(secret, part) >= MaxSimilarity);
    }

    /// <summary>Returns the share of letters that two texts have in common, in any order, from 0 to 1.</summary>
    private static double GetSimilarity(string one, string other)
    {
        var letters = other.ToList();
        return 2.0 * one.Count(letters.Remove) / (one.Length + other.Length);
    }

    [GeneratedRegex(@"\W+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Words();
}
