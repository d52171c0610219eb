namespace Admin.Api.Dashboard.Shop;

/// <summary>The form fields of a picture in the settings.</summary>
/// <param name="Name">The hidden field with the name of the picture. It keeps an upload while the user corrects other fields.</param>
internal sealed record PictureFields(string Name, string File, string Remove)
{
    internal static readonly PictureFields Logo = new("logo", "file", "removeLogo");
    internal static readonly PictureFields Opening = new("openingPicture", "openingFile", "removeOpeningPicture");
}
