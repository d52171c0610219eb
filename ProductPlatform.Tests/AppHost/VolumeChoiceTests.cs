using Aspire.Hosting;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.AppHost;

public sealed class VolumeChoiceTests : IDisposable
{
    private const string Here = "productplatform.apphost-1111111111-mysql-data";
    private const string Moved = "productplatform.apphost-2222222222-mysql-data";
    private const string Other = "productplatform.apphost-3333333333-mysql-data";
    private const string Recorded = "productplatform-abc-mysql-data";
    private const string Production = "--environment=Production";

    private const string Record = $$$"""
        {"servers":"containers","volumes":{"database":"{{{Recorded}}}","broker":"productplatform-abc-messaging-data"}}
        """;

    private readonly TemporaryData _root = new();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void The_recorded_volumes_are_used_wherever_the_checkout_is()
    {
        _root.Add(Installation.FileName, Record);

        Assert.Equal(Recorded, Find([Here, Recorded]));
        Assert.Equal(Recorded, Find([Here, Recorded], "--Volumes=new"));
    }

    [Fact]
    public void Missing_recorded_volumes_are_not_replaced()
    {
        _root.Add(Installation.FileName, Record);

        Assert.Contains($"docker doesn't have: {Recorded}", Refuse([Here]), StringComparison.Ordinal);
    }

    [Fact]
    public void The_default_folders_adopt_the_volumes_of_their_checkout()
    {
        string[] volumes = [Here, $"{Here}-production", Other];

        Assert.Equal(Here, Find(volumes));
        Assert.Equal($"{Here}-production", Find(volumes, Production));
    }

    [Fact]
    public void A_new_configured_folder_gets_its_own_volumes() => Assert.Null(Find([Here], $"--DataDirectory={_root.Folder}"));

    [Fact]
    public void A_used_configured_folder_of_Production_adopts_volumes_without_the_suffix()
    {
        _root.Add("containers");

        Assert.Equal(Here, Find([Here, Other], Production, $"--DataDirectory={_root.Folder}"));
    }

    [Fact]
    public void Production_does_not_pass_over_volumes_of_an_unknown_environment()
    {
        Assert.Contains("--DataSet=development", Refuse([Here], Production), StringComparison.Ordinal);
        Assert.Equal(Here, Find([Here], Production, "--DataSet=development"));
        Assert.Null(Find([Here], Production, "--DataSet=production"));
    }

    [Fact]
    public void A_moved_folder_adopts_the_only_volumes_that_can_be_its_own()
    {
        _root.Add("containers");

        Assert.Equal(Moved, Find([Moved, $"{Other}-production", Recorded]));
    }

    [Theory]
    [InlineData("containers")]
    [InlineData("containers", Moved, Other)]
    [InlineData("pictures/1.webp", Moved)]
    public void A_moved_folder_does_not_guess_its_volumes(string trace, params string[] volumes)
    {
        _root.Add(trace);

        var message = Refuse(volumes);

        Assert.All(volumes.Append("--Volumes=new"), expected => Assert.Contains(expected, message, StringComparison.Ordinal));
        Assert.All(volumes, volume => Assert.Equal(volume, Find(volumes, $"--Volumes={volume}")));
        Assert.Null(Find(volumes, "--Volumes=new"));
    }

    [Fact]
    public void A_configured_volume_must_exist() =>
        Assert.Contains("is not a volume of MySQL", Refuse([Here], $"--Volumes={Other}"), StringComparison.Ordinal);

    private string Refuse(string[] volumes, params string[] arguments) =>
        Assert.Throws<DistributedApplicationException>(() => Find(volumes, arguments)).Message;

    /// <param name="volumes">The existing volumes of MySQL. Each has its counterpart for the broker.</param>
    private string? Find(string[] volumes, params string[] arguments)
    {
        var builder = PartialAppHost.Create([$"--AppHost:DefaultDataDirectory={_root.Folder}", "--environment=Development", .. arguments]);
        var dataSet = DataSet.Choose(builder);
        string[] existing = [.. volumes, .. volumes.Select(name => name.Replace("mysql", "messaging", StringComparison.Ordinal))];
        return new VolumeChoice(existing, Here, "docker")
            .Find(dataSet, Installation.Read(dataSet.Folder), builder.Configuration["Volumes"])
            ?.Database;
    }
}
