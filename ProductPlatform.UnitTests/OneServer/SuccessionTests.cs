using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests which server counts as the live shop, with generated histories of one repository.</summary>
public sealed class SuccessionTests
{
    private enum Event
    {
        Night,
        Replacement,
        Confirmation,
        Trial,
        OtherShop,
    }

    [Fact]
    public void Only_the_server_that_the_owner_has_last_restored_or_confirmed_is_live_and_no_trial_changes_that() =>
        Gen.Select(Gen.Enum<Event>(), Gen.Int[0, 100])
            .Array[1, 25]
            .ForAll(
                events =>
                {
                    var history = new History();
                    foreach (var (kind, choice) in events)
                    {
                        history.Apply(kind, choice);

                        var succession = new Succession(history.Copies);
                        foreach (var server in history.Servers)
                        {
                            var expected = server.Name == history.Live.Name ? null : history.Live.Name;
                            Assert.Equal(expected, succession.FindSuccessor(server)?.Series);
                            Assert.Equal(expected, succession.FindSuccessor(server.Name)?.Series);
                        }

                        Assert.All(history.Others, other => Assert.Null(succession.FindSuccessor(other)));
                    }
                },
                count: 300
            );

    [Fact]
    public void A_successor_of_version_1_3_counts_until_the_owner_confirms_the_earlier_server()
    {
        var succession = new Succession([Old("a", 0), Old("b", 1, continues: "a"), Old("c", 2, continues: "b"), Old("a", 3)]);

        Assert.Equal("c", succession.FindSuccessor(new OffSiteSeries("a"))?.Series);
        Assert.Null(succession.FindSuccessor(new OffSiteSeries("c") { Continues = "b" }));
        Assert.Null(succession.FindSuccessor(new OffSiteSeries("a") { LiveSince = Day(4), Overruled = ["b", "c"] }));
    }

    [Fact]
    public void A_replaced_server_of_version_1_3_that_goes_on_deleting_its_old_copies_does_not_silence_its_successor()
    {
        var live = new OffSiteSeries("c") { Continues = "b", LiveSince = Day(10) };

        Assert.Null(new Succession([Old("a", 0), Old("b", 20, continues: "a")]).FindSuccessor(live));
    }

    [Fact]
    public void A_replaced_server_stays_so_if_it_restores_the_copy_of_its_successor()
    {
        var succession = new Succession([Old("a", 0), Old("b", 1, continues: "a")]);

        Assert.Equal("b", succession.FindSuccessor(new OffSiteSeries("a") { Continues = "b" })?.Series);
    }

    private static DateTimeOffset Day(int number) => DateTimeOffset.UnixEpoch.AddDays(number);

    private static OffSiteBackup Old(string series, int day, string? continues = null) =>
        new($"{day:x8}", Day(day), series, continues is null ? [OffSiteBackup.Tag] : [OffSiteBackup.Tag, $"continues={continues}"]);

    private sealed class History
    {
        private int _day;

        public History() => Servers.Add(Live = AddCopy(new("first")));

        public List<OffSiteBackup> Copies { get; } = [];

        public List<OffSiteSeries> Servers { get; } = [];

        public List<OffSiteSeries> Others { get; } = [];

        public OffSiteSeries Live { get; private set; }

        public void Apply(Event kind, int choice)
        {
            var chosen = Servers[choice % Servers.Count];
            var restored = new OffSiteSeries($"server-{++_day}") { Continues = chosen.Name };
            switch (kind)
            {
                case Event.Night:
                    AddCopy(Live);
                    Copies.RemoveAll(copy => copy.Series == Live.Name && copy.Time < Day(_day - 2));
                    break;
                case Event.Replacement:
                    Servers.Add(Live = AddCopy(restored with { LiveSince = Day(_day) }));
                    break;
                case Event.Confirmation:
                    Servers[choice % Servers.Count] = Live = AddCopy(chosen with { LiveSince = Day(_day) });
                    break;
                case Event.Trial:
                    Others.Add(AddCopy(restored));
                    break;
                default:
                    Others.Add(AddCopy(new(restored.Name) { LiveSince = Day(_day) }));
                    break;
            }
        }

        private OffSiteSeries AddCopy(OffSiteSeries series)
        {
            Copies.Add(new($"{_day:x8}", Day(_day), series.Name, OffSiteBackup.CreateTags(new Backup("none"), series).Split(',')));
            return series;
        }
    }
}
