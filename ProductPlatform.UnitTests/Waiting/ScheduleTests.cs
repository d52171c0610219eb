using System.Globalization;
using Admin.Data.Sending;
using Admin.Data.Webhooks;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Waiting;

/// <summary>Tests when weekly mails and failed webhooks are due.</summary>
public sealed class ScheduleTests
{
    private static readonly DateTime Now = new(2027, 1, 4, 0, 0, 0, DateTimeKind.Utc);

    [Theory]
    [InlineData("2027-01-03T23:59Z", "2026-12-21", "2026-12-27")]
    [InlineData("2027-01-04T05:59Z", "2026-12-21", "2026-12-27")]
    [InlineData("2027-01-04T06:00Z", "2026-12-28", "2027-01-03")]
    [InlineData("2027-01-10T23:59Z", "2026-12-28", "2027-01-03")]
    public void The_mail_of_a_week_is_due_on_Monday_at_six(string time, string monday, string sunday)
    {
        var week = WeeklySubscription.GetLastWeek(
            ShopCalendar.Utc,
            new FakeTimeProvider(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture))
        );

        Assert.Equal((monday, sunday), ($"{week.From:O}", $"{week.To:O}"));
    }

    [Theory]
    [InlineData("America/Toronto", "2027-01-04T11:00Z", "2027-01-03")]
    [InlineData("America/Toronto", "2027-03-15T10:00Z", "2027-03-14")]
    [InlineData("America/Toronto", "2027-11-08T11:00Z", "2027-11-07")]
    [InlineData("Asia/Kathmandu", "2027-01-04T00:15Z", "2027-01-03")]
    [InlineData("Pacific/Auckland", "2027-01-03T17:00Z", "2027-01-03")]
    public void Six_is_the_time_in_the_zone_of_the_shop(string zone, string time, string sunday)
    {
        var calendar = ShopCalendar.For(ShopIdentity.Default with { TimeZone = zone });
        var due = DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);

        var week = WeeklySubscription.GetLastWeek(calendar, new FakeTimeProvider(due));

        Assert.Equal(sunday, $"{week.To:O}");
        Assert.Equal(week.Previous, WeeklySubscription.GetLastWeek(calendar, new FakeTimeProvider(due.AddMinutes(-1))));
    }

    [Fact]
    public void The_pause_of_a_webhook_doubles_up_to_half_an_hour()
    {
        var webhook = CreateWebhook();

        var pauses = Enumerable.Range(0, 13).Select(_ => Fail(webhook, retryAfter: 0));

        Assert.Equal([1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 1800, 1800], pauses.ToList());
    }

    [Theory]
    [InlineData(120, 120)]
    [InlineData(-5, 1)]
    [InlineData(86_400, 1800)]
    public void A_receiver_can_ask_for_a_longer_pause(int retryAfter, int pause) => Assert.Equal(pause, Fail(CreateWebhook(), retryAfter));

    private static Webhook CreateWebhook() => new() { Url = "https://hooks.example/", Events = "" };

    private static int Fail(Webhook webhook, int retryAfter)
    {
        var attempt = WebhookAttempt.Create(webhook, WebhookTypes.Test, "key", Now) with
        {
            Status = 503,
            RetryAfter = TimeSpan.FromSeconds(retryAfter),
        };
        webhook.AddFailure(new WebhookMessage(attempt), Now);
        return (int)(webhook.RetryAt!.Value - Now).TotalSeconds;
    }
}
