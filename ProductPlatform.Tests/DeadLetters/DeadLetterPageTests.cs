using System.Net;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.DeadLetters;

public sealed class DeadLetterPageTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_large_body_is_truncated_and_can_be_downloaded()
    {
        // The limit of 64 KiB is in the middle of a character.
        var body = System.Text.Encoding.UTF8.GetBytes("x" + string.Concat(Enumerable.Repeat("é", 50_000)));
        await using var connection = await new ConnectionFactory { Uri = new Uri(dashboard.Broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
        await channel.BasicPublishAsync("", "main.dead", mandatory: true, new BasicProperties { MessageId = "large" }, body);
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var page = await visitor.Http.GetStringAsync("/admin/deadletters/letter?queue=main&id=large");
        using var file = await visitor.GetAsync("/admin/deadletters/letter?queue=main&id=large&handler=Body");

        Assert.Equal(32_767, WebUtility.HtmlDecode(page).Count(letter => letter == 'é'));
        Assert.Contains("handler=Body", page, StringComparison.Ordinal);
        Assert.Equal("attachment", file.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal(body, await file.Content.ReadAsByteArrayAsync());
    }
}
