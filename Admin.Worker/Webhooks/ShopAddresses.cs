using Admin.Data.Webhooks;
using Microsoft.Extensions.Options;
using ProductPlatform.Catalogue;

namespace Admin.Worker.Webhooks;

/// <summary>Adds absolute addresses to the data of an event, for receivers that can't put them together.</summary>
internal sealed class ShopAddresses(IOptions<StorefrontOptions> storefront)
{
    internal ProductEventData Complete(ProductEventData data)
    {
        if (storefront.Value.Address?.TrimEnd('/') is not { } shop)
            return data;

        return data with
        {
            Url = $"{shop}/products/{data.ProductId}",
            ImageUrl = data.Product is { Image.Length: > 0 } product ? FindPicture(shop, product.Image) : null,
        };
    }

    /// <summary>The address of an uploaded picture can have a former host of the shop. Any other image can be any text.</summary>
    private static string? FindPicture(string shop, string image)
    {
        if (PictureName.FromAddress(image) is { } name)
            return $"{shop}{PictureName.Path}/{PictureName.LargeFile(name)}";

        return
            Uri.TryCreate(shop + "/", UriKind.Absolute, out var root)
            && Uri.TryCreate(root, image, out var address)
            && address.Scheme is "http" or "https"
            ? address.AbsoluteUri
            : null;
    }
}
