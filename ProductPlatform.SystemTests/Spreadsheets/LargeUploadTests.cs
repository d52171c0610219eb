using System.Net;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Products.ImportSteps;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Tests spreadsheets at the limit of their size.</summary>
public sealed class LargeUploadTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Another_replica_imports_a_file_of_25_MB_and_a_larger_one_is_refused()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await using var replica = dashboard.Start();
        using var elsewhere = replica.NewVisitor();
        await elsewhere.SignInAsync(visitor.User!.UserName!, TestPassword.Text);
        var end = $",{_word},/last";
        var filler = new string('x', 9_000_000);
        var text = $"A,B,C,Title,Photo\n{filler},{filler},".PadRight(25 * 1024 * 1024 - end.Length, 'x') + end;

        await ApplyAsync(elsewhere, await PreviewAsync(visitor, text));

        Assert.Equal("/last", await ReadImagesAsync());
        Assert.Contains("larger than 25 MB", await PreviewAsync(visitor, text + "x"), StringComparison.Ordinal);
    }

    private static async Task ApplyAsync(Visitor visitor, string preview, params (string, string)[] choices) =>
        Assert.Equal(
            (int)HttpStatusCode.Found,
            await visitor.PostStatusAsync(ImportSteps.Import, [("previewed", Previewed(preview)), ("apply", "true"), .. choices])
        );

    private async Task<string> ReadImagesAsync() =>
        string.Join(
            ' ',
            await dashboard.QueryAsync(db =>
                db.Products.Where(product => product.Title.StartsWith(_word))
                    .OrderBy(product => product.Id)
                    .Select(product => product.Image)
                    .ToListAsync()
            )
        );
}
