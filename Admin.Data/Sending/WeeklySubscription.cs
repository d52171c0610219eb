using Admin.Data.Insights;
using ProductPlatform.Catalogue;

namespace Admin.Data.Sending;

/// <summary>The request of a user for the weekly mail.</summary>
public sealed class WeeklySubscription
{
    public const int MaxAddressLength = 500;

    private const int KeyLength = 32;

    /// <summary>By this time on Monday, the last visits of the week have arrived.</summary>
    private static readonly TimeSpan SendingTime = TimeSpan.FromHours(6);

    public int UserId { get; init; }

    /// <summary>The ISO 639-1 code of the texts.</summary>
    public required string Language { get; init; }

    /// <summary>The name of the culture of numbers and dates.</summary>
    public required string Culture { get; init; }

    /// <summary>The scheme and host at which the user has opened the dashboard.</summary>
    public required string Dashboard { get; init; }

    /// <summary>The key in the link that unsubscribes. It allows nothing else.</summary>
    public string Key { get; init; } = RandomNumberGenerator.GetHexString(KeyLength, lowercase: true);

    /// <summary>The Sunday of the last week that needs no mail any more.</summary>
    public DateOnly DoneUntil { get; init; }

    /// <inheritdoc cref="Webhooks.Webhook.IsHeld"/>
    public bool IsHeld { get; init; }

    /// <summary>Returns the last week from Monday to Sunday whose mail is due.</summary>
    public static DayRange GetLastWeek(ShopCalendar calendar, TimeProvider time)
    {
        var yesterday = DateOnly.FromDateTime(calendar.GetNow(time) - SendingTime).AddDays(-1);
        return DayRange.EndingOn(yesterday.AddDays(-(int)yesterday.DayOfWeek), length: 7);
    }

    internal sealed class Model : IEntityTypeConfiguration<WeeklySubscription>
    {
        public void Configure(EntityTypeBuilder<WeeklySubscription> subscription)
        {
            subscription.ToTable("weekly_subscriptions");
            subscription.HasKey(row => row.UserId);
            subscription.HasOne<User>().WithOne().HasForeignKey<WeeklySubscription>(row => row.UserId);
            subscription.Property(row => row.Language).HasMaxLength(10);
            subscription.Property(row => row.Culture).HasMaxLength(85);
            subscription.Property(row => row.Dashboard).HasMaxLength(MaxAddressLength);
            subscription.Property(row => row.Key).HasMaxLength(KeyLength);
        }
    }
}
