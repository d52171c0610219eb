using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

public sealed class ErrorReferenceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("500", "42000")]
    [InlineData("503", "HY000")]
    public async Task The_reference_of_each_error_page_leads_to_its_cause_in_the_console(string status, string sqlState)
    {
        await using var process = await dashboard.StartProcessAsync();
        using var visitor = new Visitor(new Uri(process.Url));
        await visitor.TokenAsync();
        await ExecuteAsync(
            $"CREATE TRIGGER broken BEFORE INSERT ON sign_in_failures FOR EACH ROW SIGNAL SQLSTATE '{sqlState}' SET MESSAGE_TEXT = 'The cause'"
        );
        try
        {
            for (var attempt = 0; attempt < 2; attempt++)
            {
                using var response = await visitor.PostAsync("/admin/login", ("username", "ada"), ("password", "any"));

                var shown = Regex.Match(
                    await response.Content.ReadAsStringAsync(),
                    @"Status (\d+) .* reference (\w+)",
                    RegexOptions.None,
                    Eventually.Timeout
                );
                Assert.Equal(status, shown.Groups[1].Value);
                var entry = new Regex($@"{shown.Groups[2].Value}.*(\n .*)*The cause", RegexOptions.None, Eventually.Timeout);
                await Eventually.GetAsync(() => Task.FromResult(process.Output), entry.IsMatch);
            }
        }
        finally
        {
            await ExecuteAsync("DROP TRIGGER broken");
        }
    }

    private Task<int> ExecuteAsync(string statement) => dashboard.QueryAsync(db => db.Database.ExecuteSqlRawAsync(statement));
}
