using ProductPlatform.Operations;
using ProductPlatform.Server.Copies;
using ProductPlatform.Server.Installing;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests which copy a restore takes. In a history, each word is the copy of a night, and "b&lt;a" is one of b, which was restored from a.</summary>
public sealed class CopyChoiceTests
{
    [Theory]
    [InlineData("a a a")]
    [InlineData("a a b<a b<a")]
    [InlineData("a b<a c<b")]
    public void The_latest_copy_is_taken_if_each_server_has_replaced_the_one_before(string history)
    {
        var copies = Create(history);

        Assert.Same(copies[^1], CopyChoice.Choose(copies, id: null));
    }

    [Theory]
    [InlineData("lost lost empty", 1, 2)]
    [InlineData("live trial<live live trial<live", 2, 3)]
    [InlineData("a b<a trial<a b<a", 3, 2)]
    public void The_owner_must_choose_between_the_latest_copies_of_other_servers(string history, int one, int other)
    {
        var copies = Create(history);

        var refusal = Assert.Throws<OperationException>(() => CopyChoice.Choose(copies, id: null));

        Assert.Equal([copies[one].ShortId, copies[other].ShortId], refusal.Message.Split('\n')[1..].Select(line => line.Trim()[..8]));
        Assert.Same(copies[one], CopyChoice.Choose(copies, copies[one].ShortId));
    }

    [Theory]
    [InlineData("")]
    [InlineData("0000")]
    [InlineData("ffffffff")]
    public void An_ID_must_name_exactly_one_copy(string id) =>
        Assert.Throws<OperationException>(() => CopyChoice.Choose(Create("a a"), id));

    [Theory]
    [InlineData("1.10.0+0123abc", "1.9.0+4567def", true)]
    [InlineData("1.3.0+0123abc", "1.3.0+4567def", false)]
    [InlineData("1.2.0", "v1.3.0+4567def", false)]
    [InlineData("1.3.0+0123abc", "", false)]
    public void A_backup_of_a_later_version_gets_a_warning(string saved, string own, bool warns) =>
        Assert.Equal(warns, RestoreCommand.DescribeVersion(saved, own)!.StartsWith("Warning", StringComparison.Ordinal));

    private static List<Copy> Create(string history) =>
        [
            .. from night in history.Split(' ').Index()
            let names = night.Item.Split('<')
            let tags = Copy.CreateTags("1.3.0", names.ElementAtOrDefault(1)).Split(',')
            select new Copy($"{night.Index:x8}abcdef", DateTimeOffset.UnixEpoch.AddDays(night.Index), names[0], tags),
        ];
}
