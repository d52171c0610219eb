using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>
/// Tests which copy a restore takes. In a history, each word is the copy of a night. "b&lt;a" is one of b, which version 1.3.0 has restored
/// from a. With "@0", today's version has restored the copy of that night.
/// </summary>
public sealed class OffSiteChoiceTests
{
    [Theory]
    [InlineData("a a a")]
    [InlineData("a a b<a b<a")]
    [InlineData("a b<a c<b")]
    [InlineData("a a b<a@1 b<a@1 c<b@3")]
    [InlineData("a a@0")]
    public void The_latest_copy_is_taken_if_each_server_has_replaced_the_one_before(string history)
    {
        var copies = Create(history);

        Assert.Same(copies[^1], OffSiteChoice.Choose(copies, id: null));
        Assert.Empty(OffSiteChoice.FindPassedOver(copies, copies[^1]));
    }

    [Theory]
    [InlineData("a a b<a@0 b<a@0 b<a@0", 1)]
    [InlineData("a b<a a b<a b<a", 2)]
    public void After_some_days_the_live_shop_counts_and_the_copy_whose_changes_it_lacks_is_named(string history, int passedOver)
    {
        var copies = Create(history);

        Assert.Same(copies[^1], OffSiteChoice.Choose(copies, id: null));
        Assert.Equal([copies[passedOver]], OffSiteChoice.FindPassedOver(copies, copies[^1]));
        Assert.EndsWith("(replaced by b)", OffSiteChoice.Describe([copies[passedOver]], copies).Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lost lost empty", 1, 2)]
    [InlineData("live trial<live live trial<live", 3, 2)]
    [InlineData("a a b<a@0", 2, 1)]
    [InlineData("a a a@0", 2, 1)]
    [InlineData("a b<a@0 a", 1, 2)]
    [InlineData("a a b<a@0 c<a@1", 3, 2)]
    [InlineData("a b<a trial<a b<a", 3, 2)]
    public void The_owner_must_choose_between_the_latest_copies_of_other_servers(string history, int one, int other)
    {
        var copies = Create(history);

        var refusal = Assert.Throws<OperationException>(() => OffSiteChoice.Choose(copies, id: null));

        Assert.Equal([copies[one].ShortId, copies[other].ShortId], refusal.Message.Split('\n')[1..].Select(line => line.Trim()[..8]));
        Assert.Same(copies[one], OffSiteChoice.Choose(copies, copies[one].ShortId));
    }

    [Theory]
    [InlineData("")]
    [InlineData("0000")]
    [InlineData("ffffffff")]
    public void An_ID_must_name_exactly_one_copy(string id) =>
        Assert.Throws<OperationException>(() => OffSiteChoice.Choose(Create("a a"), id));

    [Theory]
    [InlineData("1.10.0+0123abc", "1.9.0+4567def", true)]
    [InlineData("1.3.0+0123abc", "1.3.0+4567def", false)]
    [InlineData("1.2.0", "v1.3.0+4567def", false)]
    [InlineData("1.3.0+0123abc", "", false)]
    public void A_backup_of_a_later_version_gets_a_warning(string saved, string own, bool warns) =>
        Assert.Equal(warns, RestoreCommand.DescribeVersion(saved, own)!.StartsWith("Warning", StringComparison.Ordinal));

    private static List<OffSiteBackup> Create(string history) =>
        [
            .. from night in history.Split(' ').Index()
            let parts = night.Item.Split('@')
            let names = parts[0].Split('<')
            let tags = CreateTags(history, night.Item, names.ElementAtOrDefault(1), parts.ElementAtOrDefault(1))
            select new OffSiteBackup($"{night.Index:x8}abcdef", DateTimeOffset.UnixEpoch.AddDays(night.Index), names[0], tags),
        ];

    private static string[] CreateTags(string history, string word, string? continues, string? origin)
    {
        if (origin is null)
            return continues is null ? [OffSiteBackup.Tag] : [OffSiteBackup.Tag, $"continues={continues}"];

        var since = DateTimeOffset.UnixEpoch.AddDays(Array.IndexOf(history.Split(' '), word));
        var series = new OffSiteSeries("unused")
        {
            Continues = continues,
            Origin = origin.PadLeft(8, '0'),
            LiveSince = continues is null ? null : since,
        };
        return OffSiteBackup.CreateTags(new Backup("none"), series).Split(',');
    }
}
