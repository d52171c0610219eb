using System.Net;
using Admin.Application.Pictures;
using Admin.Data.Uploads;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.TestEnvironment;
using ProductPlatform.UnitTests.Spreadsheets;
using static ProductPlatform.Fixtures.Products.ImportSteps;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Tests the way from the preview to the import: the stored file and the user's choices.</summary>
[Trait("Category", "BothServers")]
public sealed class ImportUploadTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Only_the_newest_uploads_are_kept_and_only_for_a_day()
    {
        await dashboard.WithAsync(async services =>
        {
            var time = new FakeTimeProvider(DateTimeOffset.UtcNow) { AutoAdvanceAmount = TimeSpan.FromSeconds(1) };
            var uploads = ActivatorUtilities.CreateInstance<StoredUploads>(services, time);
            List<Guid> ids = [];
            for (byte number = 0; number <= 10; number++)
                ids.Add(await uploads.AddAsync([number], _word, CancellationToken.None));

            Assert.Null(await uploads.FindAsync(ids[0], _word, CancellationToken.None));
            Assert.Equal([1], await uploads.FindAsync(ids[1], _word, CancellationToken.None));
            time.Advance(TimeSpan.FromDays(1));
            Assert.Null(await uploads.FindAsync(ids[10], _word, CancellationToken.None));
        });
    }

    [Fact]
    public async Task Another_user_cannot_use_an_upload()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        using var other = await dashboard.VisitAsSuperuserAsync();

        using var response = await other.PostAsync(ImportSteps.Import, ("previewed", Previewed(await PreviewAsync(owner, "Title\nMug"))));

        Assert.Contains("Choose the file again.", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "/new /cup")]
    [InlineData("skip", "/pictures/no-picture.svg /cup")]
    [InlineData("add", "/pictures/no-picture.svg /new /cup")]
    public async Task The_user_chooses_what_happens_to_existing_products(string choice, string images)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await ApplyAsync(visitor, await PreviewAsync(visitor, $"Title,Photo\n{_word} mug,"));

        var page = await PreviewAsync(visitor, $"Title,Photo\n{_word} MUG,/new\n{_word} cup,/cup");
        await ApplyAsync(visitor, page, ("existing", choice));

        Assert.Contains("1 of these products already exists", page, StringComparison.Ordinal);
        Assert.Equal(images, await ReadImagesAsync());
    }

    [Fact]
    public async Task Without_a_preview_a_title_changes_a_product_only_on_request()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        await visitor.PostStatusAsync(ImportSteps.Import, ("text", $"title,image\n{_word},"), ("apply", "true"));
        await visitor.PostStatusAsync(ImportSteps.Import, ("text", $"title,image\n{_word},/b"), ("apply", "true"), ("existing", "update"));
        await visitor.PostStatusAsync(ImportSteps.Import, ("text", $"title,image\n{_word},/b"), ("apply", "true"));

        Assert.Equal("/b /b", await ReadImagesAsync());
    }

    [Fact]
    public async Task The_user_can_choose_another_sheet_and_say_that_it_has_no_header()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var book = new TestWorkbook()
            .Add(TestWorkbook.Rows($"Title\n{_word}"), "Chairs")
            .Add(TestWorkbook.Rows($"{_word} a\t/a\n{_word} b\t/b"), "Lighting");

        var page = await PreviewAsync(visitor, book.Build());
        await ApplyAsync(visitor, page, ("sheet", "1"), ("header", "0"), ("column-title", "0"), ("column-image", "1"));

        Assert.Contains("Sheet “Chairs”", page, StringComparison.Ordinal);
        Assert.Contains(">Lighting</button>", page, StringComparison.Ordinal);
        Assert.Equal("/a /b", await ReadImagesAsync());
    }

    [Fact]
    public async Task Confirming_the_suggested_columns_keeps_all_columns_of_the_visibility()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var page = await PreviewAsync(visitor, $"Title,Published,Status\n{_word},FALSE,active");
        await ApplyAsync(visitor, page, ("column-title", "0"), ("column-visible", "2"));

        Assert.True((await dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Title == _word))).IsHidden);
    }

    [Fact]
    public async Task A_file_name_finds_the_uploaded_photo()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var uploads = scope.ServiceProvider.GetRequiredService<PictureUploads>();
        var photo = await uploads.SaveAsync(
            new MemoryStream(TestPictures.Png(20, 20, 41)),
            "Tall-Vase.jpg",
            "seed",
            CancellationToken.None
        );

        await ApplyAsync(visitor, await PreviewAsync(visitor, $"Title,Photo\n{_word},tall-vase.jpg"));

        Assert.Equal(uploads.GetAddress(photo.Name), await ReadImagesAsync());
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
