using ProductPlatform.Fixtures.Requests;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Products;

internal static class PriceRise
{
    private const string Address = "/admin/products/change";

    /// <summary>Returns the form that confirms a rise of all prices by 10 %.</summary>
    internal static async Task<PageForm> PreviewAsync(Visitor owner)
    {
        (string, string)[] rise = [("everything", "true"), ("priceDirection", "raise"), ("priceBy", "10")];
        using var preview = await owner.PostAsync(Address, [.. rise, ("step", "preview")]);
        return PageForm.Find(await preview.Content.ReadAsStringAsync(), Address, ":has([name=seen])")!.With([.. rise, ("step", "apply")]);
    }
}
