namespace ProductPlatform.SystemTests.OneServer;

[Trait("Category", "Install")]
[Collection(TestNetwork.Collection)]
public sealed class TestHostTests
{
    [Fact]
    public async Task Two_hosts_keep_their_units_in_separate_control_groups_also_after_a_reboot()
    {
        const string list = "ls /sys/fs/cgroup/system.slice";
        await using var first = await TestHost.StartAsync();
        await using var second = await TestHost.StartAsync(getsNames: false);
        await first.RebootAsync(isPowerCut: true);

        await first.RunAsync("systemd-run --unit=only-first --service-type=exec sleep infinity");

        Assert.Contains("only-first.service", await first.RunAsync(list), StringComparison.Ordinal);
        Assert.DoesNotContain("only-first.service", await second.RunAsync(list), StringComparison.Ordinal);
    }
}
