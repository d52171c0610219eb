using System.Security.Cryptography;
using System.Text;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Database;

/// <summary>
/// Tests that migrations on the main branch are never edited, merged or deleted, because databases have already applied them.
/// </summary>
public sealed class LandedMigrationsTests
{
    private const string ListName = "ProductPlatform.Tests/Database/landed-migrations.txt";

    [Fact]
    public async Task Existing_migrations_are_unchanged_and_new_ones_are_listed()
    {
        var listed = await File.ReadAllLinesAsync(Path.Combine(Repository.Root, ListName));

        var present = await Task.WhenAll(
            Repository
                .Files("*.cs")
                .Where(file =>
                    Path.GetFileName(Path.GetDirectoryName(file)) == "Migrations"
                    && char.IsAsciiDigit(Path.GetFileName(file)[0])
                    && !file.EndsWith(".Designer.cs", StringComparison.Ordinal)
                )
                .Order(StringComparer.Ordinal)
                .Select(async file => $"{Hash(await File.ReadAllTextAsync(file))} {Repository.GetRelativePath(file)}")
        );

        var changed = listed.Except(present);
        Assert.True(!changed.Any(), $"Undo the change of these migrations and add another one instead: {string.Join(", ", changed)}");
        var missing = present.Except(listed);
        Assert.True(!missing.Any(), $"Add these lines to {ListName}:\n{string.Join('\n', missing)}");
    }

    private static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n"))))[..16];
}
