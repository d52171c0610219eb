using System.Net;
using System.Text.Json.Nodes;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that a recorded client notices what would break a real one.</summary>
public sealed class ClientAnswerTests
{
    private static readonly ClientAnswer Recorded = new(
        HttpStatusCode.OK,
        "application/json",
        ["ETag"],
        JsonNode.Parse("""{"items": [{"id": 1, "visible": true, "price": null}]}""")
    );

    [Theory]
    [InlineData("""{"items": [{"id": 7, "visible": false, "price": 2.5, "sku": "A"}], "next": null}""", null)]
    [InlineData("""{"items": [{"id": "7", "visible": true, "price": null}]}""", "$.items[0].id is String instead of Number")]
    [InlineData("""{"items": [{"id": 7, "visible": true}]}""", "no $.items[0].price")]
    [InlineData("""[{"id": 7, "visible": true, "price": null}]""", "$ is Array instead of Object")]
    [InlineData("""{"items": [{"id": null}, {"id": 7, "visible": true, "price": null}]}""", null)]
    [InlineData("""{"items": [{"id": null, "visible": true, "price": null}]}""", "$.items[0].id is Null instead of Number")]
    [InlineData("""{"items": []}""", "$.items is empty")]
    [InlineData("null", "$ is Null instead of Object")]
    public void An_answer_may_add_members_but_neither_remove_nor_retype_them(string later, string? missing) =>
        Assert.Equal(missing, Recorded.FindMissingIn(Recorded with { Body = JsonNode.Parse(later) }).SingleOrDefault());

    [Fact]
    public void Another_status_and_a_missing_header_are_noticed()
    {
        Assert.Single(Recorded.FindMissingIn(Recorded with { Status = HttpStatusCode.Created }));
        Assert.Equal(["no header ETag"], Recorded.FindMissingIn(Recorded with { Headers = [] }));
    }
}
