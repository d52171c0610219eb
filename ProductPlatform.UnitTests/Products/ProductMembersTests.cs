using Admin.Data.Products;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class ProductMembersTests
{
    [Theory]
    [InlineData("description", 0x001)]
    [InlineData("price", 0x002)]
    [InlineData("link", 0x004)]
    [InlineData("sku", 0x008)]
    [InlineData("category", 0x010)]
    [InlineData("gallery", 0x020)]
    [InlineData("soldOut", 0x040)]
    [InlineData("featured", 0x080)]
    [InlineData("formerPrice", 0x100)]
    [InlineData("reserved", 0x200)]
    [InlineData("attributes", 0x8000_0000)]
    public void A_member_keeps_the_bit_that_databases_have_stored(string name, long bits)
    {
        Assert.Equal(bits, MemberSet.From(ProductMembers.Get(name)).Bits);
        Assert.Equal([name], new MemberSet(bits).Members.Select(member => member.Name));
    }

    [Theory]
    [InlineData(32, "depth", "The key 32 belongs to the field 'weight'. Give 'depth' an unused one.")]
    [InlineData(33, "Weight", "Two fields have the name 'Weight'. Rename the new one.")]
    [InlineData(63, "depth", "The field 'depth' has the key 63. Use one from 0 to 62.")]
    [InlineData(-1, "depth", "The field 'depth' has the key -1. Use one from 0 to 62.")]
    public void A_declaration_needs_a_key_and_a_name_of_its_own(int key, string name, string message)
    {
        MemberList members = new();
        members.Add(new FeaturedMember(32, "weight", "Weight"));

        Assert.Equal(message, Assert.Throws<ArgumentException>(() => members.Add(new FeaturedMember(key, name, "Label"))).Message);
    }

    [Fact]
    public void The_hash_of_a_product_is_that_of_the_last_release()
    {
        var content = new ProductContent("Mug", "/i")
        {
            Details = new()
            {
                Price = 5,
                FormerPrice = 7.125m,
                Sku = "M-1",
            },
            Display = new()
            {
                Gallery = new(["/b"]),
                Featured = 2,
                Reserved = true,
            },
        };

        Assert.Equal("8efa59fcd28a488e", ContentHash.From(content));
    }

    [Fact]
    public void A_row_has_each_text_and_number_under_its_name()
    {
        var row = new Product { ["Sku"] = "M-1", ["FormerPrice"] = 7.5000m };

        Assert.Equal(new ProductDetails { Sku = "M-1", FormerPrice = 7.5m }, row.Content.Details);
        Assert.Equal(["M-1", 7.5m, null], [row["Sku"], row["FormerPrice"], row["Price"]]);
    }
}
