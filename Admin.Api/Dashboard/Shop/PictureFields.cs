using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>The form fields of a picture in the settings.</summary>
/// <param name="Rule">Names the hidden field with the name of the picture. It keeps an upload while the user corrects other fields.</param>
internal sealed record PictureFields(SettingRule<ShopPicture?> Rule, string File, string Remove)
{
    internal static readonly IReadOnlyList<PictureFields> All =
    [
        new(ShopRules.Logo, "file", "removeLogo"),
        new(ShopRules.OpeningPicture, "openingFile", "removeOpeningPicture"),
    ];
}
