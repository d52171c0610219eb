using System.Text.Encodings.Web;
using System.Text.Json;
using Admin.Data.Pictures;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Application.Archives;

/// <summary>The content of <c>shop.json</c>.</summary>
/// <param name="Release">The release of the platform that has written the file.</param>
/// <param name="Origin">The public address of the shop; null if it had none.</param>
/// <param name="Pages">In the owner's order.</param>
public sealed record ShopDocument(
    int Format,
    string Release,
    string? Origin,
    ShopIdentity Settings,
    IReadOnlyList<ArchivedPage> Pages,
    IReadOnlyList<CategoryRename> RenamedCategories
)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <exception cref="ArchiveException">The format is newer, or a value breaks the rules of the shop.</exception>
    internal static ShopDocument Read(ReadOnlySpan<byte> file)
    {
        // An editor can add a byte order mark.
        var json = file.StartsWith(Encoding.UTF8.Preamble) ? file[Encoding.UTF8.Preamble.Length..] : file;
        try
        {
            if (JsonSerializer.Deserialize<Header>(json, Json) is { Format: > ArchiveFormat.Version } newer)
            {
                throw new ArchiveException(
                    T(
                        "This ZIP has format {0}, from ProductPlatform {1}. This shop reads format {2}. Upgrade it first.",
                        newer.Format,
                        Excerpt.From(newer.Release),
                        ArchiveFormat.Version
                    )
                );
            }

            var document = JsonSerializer.Deserialize<ShopDocument>(json, Json) ?? throw new JsonException();
            return document.FindInvalidMember() is { } member ? throw ArchiveException.Invalid(ArchiveFormat.ShopFile, member) : document;
        }
        catch (JsonException exception)
        {
            throw ArchiveException.Invalid(ArchiveFormat.ShopFile, Excerpt.From(exception.Path ?? "$"), exception);
        }
    }

    internal Task WriteAsync(Stream file, CancellationToken cancellationToken) =>
        JsonSerializer.SerializeAsync(file, this, Json, cancellationToken);

    /// <summary>Returns the names of the uploaded pictures in the settings and pages.</summary>
    internal IEnumerable<string> FindPhotos() =>
        ShopPictures.FindNames([Settings.Logo?.GetPath(), Settings.OpeningPicture?.GetPath(), .. Pages.Select(page => page.Text)]);

    private static bool IsValid(CategoryRename? rename) =>
        rename is not null
        && ShopRules.Fits(rename.From, ProductDetails.MaxCategoryLength)
        && ShopRules.Fits(rename.To, ProductDetails.MaxCategoryLength);

    private string? FindInvalidMember()
    {
        if (Format < 1)
            return "$.format";
        if (Origin is not null && (Origin.Length > ShopIdentity.MaxAddressLength || !ProductDetails.IsWebLink(Origin)))
            return "$.origin";
        if (ShopRules.All.FirstOrDefault(rule => !rule.IsValidIn(Settings)) is { } broken)
            return $"$.settings.{broken.Name}";
        if (Pages.Count > TextPage.MaxCount || Pages.Any(page => page?.IsValid() != true))
            return "$.pages";
        if (Pages.DistinctBy(page => page.Slug).Count() < Pages.Count)
            return "$.pages";

        return RenamedCategories.Count <= CategoryRename.MaxCount && RenamedCategories.All(IsValid) ? null : "$.renamedCategories";
    }

    /// <summary>The members that every format has.</summary>
    private sealed record Header(int Format, string Release = "?");
}

public sealed record ArchivedPage(string Slug, string Title, string Text, bool FooterOnly, IReadOnlyList<string> FormerSlugs)
{
    internal TextPage ToContent() => new(Slug, Title, Text) { IsFooterOnly = FooterOnly };

    internal bool IsValid() =>
        FormerSlugs.Count <= TextPage.MaxFormerSlugs
        && FormerSlugs.Append(Slug).All(slug => slug is not null && TextPage.IsSlug(slug))
        && Title.Length is > 0 and <= TextPage.MaxTitleLength
        && Text.Length is > 0 and <= TextPage.MaxTextLength
        && PageMessage.Fits(Text);
}
