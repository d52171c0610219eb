using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using NJsonSchema;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;
using YamlDotNet.Serialization;

namespace ProductPlatform.UnitTests.Wire;

/// <summary>Tests that <c>docs/asyncapi.yaml</c> describes the messages. <c>eng/lint</c> checks the document with the official parser.</summary>
public sealed class AsyncApiTests
{
    private static readonly string Samples = Path.Combine(AppContext.BaseDirectory, "Wire");

    private readonly JsonNode _document = JsonSerializer.SerializeToNode(
        new DeserializerBuilder()
            .WithAttemptingUnquotedStringTypeDeserialization()
            .Build()
            .Deserialize<object>(File.ReadAllText(Path.Combine(Repository.Root, "docs", "asyncapi.yaml")))
    )!;

    public static TheoryData<string> SampleFiles => [.. Directory.GetFiles(Samples, "*.json").Select(file => Path.GetFileName(file))];

    [Fact]
    public void Each_event_has_a_channel_an_operation_and_a_sample()
    {
        var events = typeof(EventNames)
            .GetFields()
            .Where(field => field.IsLiteral)
            .Select(field => (string)field.GetValue(null)!)
            .Order()
            .ToList();

        Assert.Equal(events, _document["channels"]!.AsObject().Select(channel => channel.Key).Order());
        Assert.Equal(
            events,
            _document["operations"]!.AsObject().Select(operation => $"{operation.Value!["channel"]!["$ref"]}".Split('/')[^1]).Order()
        );
        Assert.Equal(events, Directory.GetFiles(Samples, "*.json").Select(file => $"{ReadSample(file)["type"]}").Distinct().Order());
    }

    [Theory]
    [MemberData(nameof(SampleFiles))]
    public async Task A_sample_matches_the_document(string file)
    {
        var sample = ReadSample(file);
        var name = $"{sample["type"]}";
        var message = FindMessage(name);
        var channel = _document["channels"]![name]!;

        Assert.Equal($"{sample["exchange"]}", $"{channel["bindings"]!["amqp"]!["exchange"]!["name"]}");
        Assert.Equal($"{sample["routing_key"]}", $"{channel["address"]}");
        Assert.Equal(name, $"{message["bindings"]!["amqp"]!["messageType"]}");
        Assert.Equal($"{sample["content_type"]}", $"{_document["defaultContentType"]}");
        await AssertValidAsync(message["headers"]!, $"{sample["headers"]}");
        await AssertValidAsync(message["payload"]!, $"{sample["body"]}");
    }

    [Fact]
    public async Task The_members_that_the_samples_lack_match_the_document()
    {
        var time = DateTime.UnixEpoch;
        var day = new DateOnly(2026, 1, 2);
        var empty = new ProductContent("Teapot", "/a");
        var filled = empty with
        {
            Details = new()
            {
                Description = "Holds one litre.",
                Price = 44.90m,
                FormerPrice = 54m,
                Link = "tel:+442079460000",
                Sku = "T-1",
                Category = "Kitchen",
                Attributes = ProductAttributes.From(new ProductAttribute("Material", ["Teak"])),
            },
            Display = new()
            {
                Gallery = new(["/b"]),
                Featured = 2,
                SoldOut = true,
            },
        };
        var identity = ShopIdentity.Default with
        {
            TileShape = "square",
            Language = "de",
            Country = "AT",
            OpeningPicture = ShopPicture.Sample,
            CategoryOrder = ["Cups"],
            Attributes = [new("Material", true), new("Period")],
            PageOrder = [2],
        };
        var shop = new StoredShop
        {
            Version = 1,
            RenamesVersion = 2,
            Renames = [new("Mugs", "Cups")],
        };
        var page = new StoredPage { Id = 1, Version = 2 };
        page.Change(new("us", "Us", "Text"));
        page.Change(new("about", "About", "Text"));
        OutboxMessage[] messages =
        [
            OutgoingEvents.ProductCreated(new(1, filled, 0, MemberSet.Known), 1, time),
            OutgoingEvents.ProductUpdated(new(1, empty, 0, MemberSet.Known), 2, time),
            OutgoingEvents.ShopChanged(identity, 1, time),
            OutgoingEvents.CategoriesRenamed(shop, time),
            OutgoingEvents.SampleLikesChanged(shop, [new(1, 111)], time),
            OutgoingEvents.PageChanged(page, time),
            OutgoingEvents.VisitsCounted(new(day, [], [new(null, false, 2) { Similar = 1 }]), time),
            OutgoingEvents.ArrivalsCounted(new(day, [new(null, 1)]) { Campaigns = [new("flyer", 2), new(null, 1)] }, time),
        ];

        foreach (var message in messages)
            await AssertValidAsync(FindMessage(message.Type)["payload"]!, Encoding.UTF8.GetString(message.Body));
    }

    private static JsonNode ReadSample(string file) => JsonNode.Parse(File.ReadAllText(Path.Combine(Samples, file)))!;

    private JsonNode FindMessage(string name) =>
        _document["channels"]![name]?["messages"]![name] ?? throw new InvalidOperationException($"Describe {name} in docs/asyncapi.yaml.");

    private async Task AssertValidAsync(JsonNode schema, string json)
    {
        var strict = await JsonSchema.FromJsonAsync(MakeStrict(schema)!.ToJsonString());
        var errors = strict.Validate(json);
        Assert.True(errors.Count == 0, $"docs/asyncapi.yaml doesn't describe {json}\n{string.Join('\n', errors)}");
    }

    /// <summary>Resolves references and forbids undescribed members. The document allows them, because later releases add some.</summary>
    private JsonNode? MakeStrict(JsonNode? node)
    {
        if (node is not JsonObject schema)
            return node?.DeepClone();
        if (schema["$ref"] is { } reference)
            return MakeStrict(_document["components"]!["schemas"]![$"{reference}".Split('/')[^1]]!.AsObject());

        var strict = new JsonObject(schema.Select(member => KeyValuePair.Create(member.Key, MakeStrict(member.Value))));
        if (strict.ContainsKey("properties"))
            strict["additionalProperties"] = false;
        return strict;
    }
}
