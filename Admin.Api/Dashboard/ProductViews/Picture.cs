using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>The picture of a product, rendered by <c>_Picture</c>. An icon replaces a picture that is missing or doesn't load.</summary>
internal sealed record Picture(string? Image, bool Large = false)
{
    /// <summary>A page that shows pictures of other installations puts a predicate for their addresses into its view data.</summary>
    internal const string ElsewhereKey = "IsPictureElsewhere";

    private readonly string? _parsed = PictureAddress.Parse(Image);

    internal string? Image { get; } = Image;

    /// <summary>Whether the platform stores the picture. Its address then means nothing to people.</summary>
    internal bool IsUploaded => PictureName.FromAddress(_parsed) is not null;

    /// <summary>Whether this installation lacks the files of an uploaded picture.</summary>
    internal bool IsElsewhere { get; init; }

    internal string? Address => _parsed is null || IsElsewhere ? _parsed : PictureAddress.Find(_parsed, small: !Large);

    /// <summary>Whether the picture is so wide that dense screens need more than the small file.</summary>
    internal bool IsTile { get; init; }

    internal string? SourceSet => IsTile ? PictureAddress.FindSourceSet(_parsed) : null;

    /// <summary>The URL of the product if <see cref="Address"/> is a path of this host instead.</summary>
    internal string? Original => _parsed is [not '/', ..] && _parsed != Address ? _parsed : null;
}
