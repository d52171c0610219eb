using ProductPlatform.Hosting.MySql;

namespace ProductPlatform.Tests.AppHost;

public sealed class AppArmorTests
{
    [Theory]
    [InlineData("Y", "profile mariadbd /usr/sbin/mariadbd {\n}", true)]
    [InlineData("Y", "# This file is intentionally empty.\n", false)]
    [InlineData("N", "profile mariadbd /usr/sbin/mariadbd {\n}", false)]
    public void The_rule_for_the_data_directory_is_named_only_if_a_profile_applies(string enabled, string profile, bool isNamed)
    {
        using var root = new TemporaryData();
        root.Add("sys/module/apparmor/parameters/enabled", $"{enabled}\n");
        root.Add("etc/apparmor.d/mariadbd", profile);

        var advice = AppArmorProfile.FindAdvice(new("/usr/sbin/mariadbd", "/usr/bin/mariadb-install-db"), "/home/kai/my shop", root.Folder);

        Assert.Matches(isNamed ? @"(?s)/etc/apparmor.d/local/mariadbd:.*""/home/kai/my shop/\*\*"" rwk," : "^$", advice ?? "");
    }
}
