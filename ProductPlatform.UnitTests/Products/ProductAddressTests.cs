using Admin.Api.Dashboard.Products;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Products;

/// <summary>Tests which products the dashboard's search finds in a pasted enquiry.</summary>
public sealed class ProductAddressTests
{
    private static readonly Gen<string> Shops = Gen.OneOf("https://shop.example", "http://localhost:5000", "möbel24.example/shop", "");

    private static readonly Gen<string> Surroundings = Gen.OneOf<string>(
        "{0}",
        "<{0}>",
        "({0})",
        "{0}.",
        "{0}Next line",
        "{0}, and 3 more?",
        "Chair 1960s – {0} - 12 €",
        "椅子{0}について",
        "100% oak: {0}#photos"
    );

    [Fact]
    public void An_address_names_its_products_wherever_it_stands() =>
        Gen.Select(Gen.Int[1, int.MaxValue].ArrayUnique[1, 5], Shops, Surroundings, Gen.Bool, Gen.Bool)
            .ForAll(sample =>
            {
                var (ids, shop, surroundings, isList, isWrapped) = sample;
                string[] addresses = isList
                    ? [$"{shop}/likes?products={string.Join('-', ids)}"]
                    : [.. ids.Select(id => $"{shop}/products/{id}")];
                var pasted = addresses
                    .Select(address => isWrapped ? $"https://mail.example/?url={Uri.EscapeDataString(address)}&data=05" : address)
                    .Select(address => surroundings.Replace("{0}", address, StringComparison.Ordinal));

                Assert.Equal(ids, ProductAddresses.Find(string.Join(' ', pasted)));
            });

    [Theory]
    [InlineData("https://other.example/products/1960s-chair")]
    [InlineData("https://other.example/products/12-chairs")]
    [InlineData("/products/99999999999")]
    [InlineData("products 12")]
    public void Another_text_names_none(string text) => Assert.Empty(ProductAddresses.Find(text));
}
