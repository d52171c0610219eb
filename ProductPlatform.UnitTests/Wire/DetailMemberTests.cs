using System.Text;
using System.Text.Json.Nodes;
using Admin.Data.Products;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using RabbitMQ.Client;

namespace ProductPlatform.UnitTests.Wire;

/// <summary>
/// Tests that a member that a message or a history entry lacks keeps its value. A new text or number is tested without a change here.
/// </summary>
public sealed class DetailMemberTests
{
    private const string FiveMembers = """{"description":"New","price":null,"link":null,"sku":null,"category":null}""";

    private static readonly MemberSet Later = MemberSet.Known.Except(MemberSet.First);

    /// <summary>A product with a value in every field of the dashboard.</summary>
    private static readonly ProductContent Full = ProductField
        .Content.Append(new AttributeField("Material"))
        .Aggregate(ProductContent.Empty, Fill);

    private static readonly ProductContent Plain = new(Full.Title, Full.Image);

    public static TheoryData<string> LaterNames => [.. Later.Members.Select(member => member.Name)];

    [Fact]
    public void Every_optional_field_is_a_member()
    {
        foreach (var (filled, none) in new (object, object)[] { (Full.Details, ProductDetails.None), (Full.Display, ProductDisplay.None) })
        {
            var published = filled.GetType().GetProperties().Where(field => field.Name != nameof(ProductDetails.PriceBeforeSale));
            Assert.All(published, field => Assert.NotEqual(field.GetValue(none), field.GetValue(filled)));
        }

        Assert.Equal(MemberSet.Known, MemberSet.FindFilled(Full));
        Assert.Equal(Full, Apply(CreateBody(Full), Plain));
    }

    [Fact]
    public void An_event_with_five_members_replaces_them_and_keeps_all_later_ones()
    {
        var expected = Later.Copy(Full, Plain with { Details = new() { Description = "New" } });

        Assert.Equal(expected, Apply(CreateBody(FiveMembers), Full));
    }

    [Fact]
    public void The_first_five_members_count_as_one_value()
    {
        var expected = Later.Copy(Full, Plain with { Details = new() { Sku = "T-1" } });

        Assert.Equal(expected, Apply(CreateBody("""{"SKU":"T-1"}"""), Full));
    }

    [Fact]
    public void An_event_without_details_keeps_all_members() => Assert.Equal(Full, Apply(CreateBody(Plain), Full));

    [Theory]
    [MemberData(nameof(LaterNames))]
    public void An_event_that_removes_all_other_values_keeps_a_member_that_it_lacks_or_has_with_another_type(string name)
    {
        var expected = Find(name).Copy(Full, Plain);
        var body = CreateBody(Full, Plain);
        var details = body["details"]!.AsObject();
        Assert.Equal(Plain, Apply(body, Full));

        details[name] = new JsonObject { ["other"] = 1 };
        Assert.Equal(expected, Apply(body, Full));

        details.Remove(name);
        Assert.Equal(expected, Apply(body, Full));
    }

    [Theory]
    [MemberData(nameof(LaterNames))]
    public void An_event_with_only_one_later_member_changes_nothing_else(string name)
    {
        var details = new JsonObject { [name] = CreateBody(Full)["details"]![name]!.DeepClone() };
        var stored = Find(name).Copy(Plain, Full);

        Assert.Equal(Full, Apply(CreateBody(details.ToJsonString()), stored));
    }

    [Theory]
    [MemberData(nameof(LaterNames))]
    public void An_event_has_a_later_member_only_if_the_product_has_or_had_it(string name)
    {
        var member = Find(name);
        var others = Later.Except(member.WithRequired());

        Assert.False(CreateBody(others.Union(MemberSet.First).Copy(Full, Plain))["details"]!.AsObject().ContainsKey(name));
        Assert.Equal(
            member.WithRequired().Members.Select(sent => sent.Name),
            CreateBody(member.Copy(Full, Plain), Plain)["details"]!.AsObject().Select(sent => sent.Key)
        );
    }

    /// <summary>Each text has the characters that need the most bytes. The attributes have the most names and values.</summary>
    [Theory]
    [InlineData(20, 1)]
    [InlineData(1, 40)]
    public void The_largest_product_arrives_whole(int values, int nameLength)
    {
        var names = Enumerable.Range(0, AttributeRules.MaxNames).Select(number => Emojis(number, nameLength)).ToList();
        var valueLength = (AttributeRules.MaxLength / names.Count - nameLength) / values;
        var attributes = ProductAttributes.From(
            names.Select(name => new ProductAttribute(name, [.. Enumerable.Range(0, values).Select(number => Emojis(number, valueLength))]))
        );
        var rest = AttributeRules.MaxLength - names.Count * (nameLength + values * valueLength);
        attributes = attributes.With(names[0], [Emojis(0, valueLength + Math.Min(rest, 90)), .. attributes.GetValues(names[0]).Skip(1)]);
        var largest = Full with
        {
            Title = Wide(200),
            Image = Wide(200),
            Details = Full.Details with
            {
                Description = Wide(5000),
                Link = "tel:" + Wide(1996),
                Sku = Wide(100),
                Category = Wide(100),
                Attributes = attributes,
            },
            Display = Full.Display with { Gallery = new(Enumerable.Repeat(Wide(200), Gallery.MaxCount)), Featured = int.MaxValue },
        };

        var body = OutgoingEvents
            .ProductUpdated(new ProductState(int.MaxValue, largest, ulong.MaxValue, MemberSet.Known), 2, DateTime.UnixEpoch)
            .Body;

        var received = new IncomingMessage(new BasicProperties { Type = EventNames.ProductUpdated }, body).Read<ProductEvent>("main");
        Assert.Equal(largest, received.ApplyTo(ProductContent.Empty));

        static string Wide(int length) => new('\u2028', length);
        static string Emojis(int number, int length) => string.Concat(Enumerable.Repeat(char.ConvertFromUtf32(0x1F600 + number), length));
    }

    [Fact]
    public void The_members_of_a_gallery_follow_the_first_five()
    {
        var content = Plain with { Display = new() { Gallery = new(["/b"]) } };

        Assert.Equal(
            """{"description":null,"price":null,"link":null,"sku":null,"category":null,"gallery":["/b"],"soldOut":false,"featured":null}""",
            CreateBody(content)["details"]!.ToJsonString()
        );
    }

    [Theory]
    [MemberData(nameof(LaterNames))]
    public void A_history_entry_that_lacks_a_member_gets_the_value_of_the_last_entry_with_it(string name)
    {
        var member = Find(name);
        var others = MemberSet.Known.Except(member);
        var entry = CreateEntry(4, Plain, others);

        entry.CompleteDetails([
            CreateEntry(1, Plain, MemberSet.Known),
            CreateEntry(2, Full, MemberSet.Known),
            CreateEntry(3, Plain, others),
            CreateEntry(5, Plain, MemberSet.Known),
        ]);

        Assert.Equal(member.Copy(Full, Plain), entry.Content);
    }

    private static MemberSet Find(string name) => MemberSet.From(ProductMembers.Get(name));

    private static ProductContent Fill(ProductContent content, ContentField field)
    {
        var text = field switch
        {
            AmountField or FeaturedField => "7",
            NumberField => "1",
            FlagField => "yes",
            _ => $"https://example.com/{field.Name}",
        };
        List<string> errors = [];
        var filled = field.Parse(text, content, field.Name, errors);
        Assert.Empty(errors);
        return filled;
    }

    private static ProductRevision CreateEntry(long version, ProductContent content, MemberSet members) =>
        new()
        {
            Version = version,
            Content = content,
            Members = members,
            Actor = "ann",
        };

    /// <summary>Returns the event of a product that had these contents in turn.</summary>
    private static JsonNode CreateBody(params ProductContent[] versions)
    {
        var product = new Product { Id = 1 };
        foreach (var content in versions)
            product.SetContent(content);

        return JsonNode.Parse(OutgoingEvents.ProductUpdated(ProductJournal.CreateState(product), 2, DateTime.UnixEpoch).Body)!;
    }

    private static JsonNode CreateBody(string details)
    {
        var body = CreateBody(Plain);
        body["details"] = JsonNode.Parse(details);
        return body;
    }

    private static ProductContent Apply(JsonNode body, ProductContent stored) =>
        ProductEvent
            .Read(EventNames.ProductUpdated, new IncomingMessage(new BasicProperties(), Encoding.UTF8.GetBytes(body.ToJsonString())))!
            .ApplyTo(stored);
}
