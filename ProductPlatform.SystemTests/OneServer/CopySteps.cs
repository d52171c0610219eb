using System.Text.RegularExpressions;
using static ProductPlatform.SystemTests.OneServer.Advice;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>What <c>copies set</c> has told the owner to keep.</summary>
/// <param name="Restore">The command for an archive.</param>
internal sealed record KeptSheet(string Password, string Restore)
{
    /// <summary>A shell command that types the answers of a restore.</summary>
    public string Answers => $"printf '%s\\n' {CopySteps.Key} {CopySteps.Secret} {Password}";
}

/// <summary>The steps in which the owner copies the backups. eng/test-install has started the bucket.</summary>
internal static partial class CopySteps
{
    public const string Key = "owners-key";
    public const string Secret = "owners-secret-4711";

    /// <summary>The repository of the last release, and the variables that open it.</summary>
    public const string EarlierBucket = $"{Bucket}-earlier";
    public const string EarlierKeys = $"AWS_ACCESS_KEY_ID={Key} AWS_SECRET_ACCESS_KEY={Secret} RESTIC_PASSWORD=Ofen-und-Glasur";

    private const string Bucket = $"s3:https://{TestNetwork.OwnAddress}:9000/pottery";
    private const string SetBucket = $"printf '%s\\n' {Key} {Secret} | productplatform copies set {Bucket}";
    private const string Backups = "ls /var/backups/productplatform | wc --lines";

    /// <summary>The SFTP server is on the host itself, which makes no difference to restic.</summary>
    public static async Task CopyBySftpAndToFolderAsync(TestHost host)
    {
        const string set = "productplatform copies set sftp://storage@localhost:22/shop";
        await host.InstallPackagesAsync("openssh-server");
        await host.RunAsync("useradd --create-home storage && echo 'storage:Lager $4711' | chpasswd");
        Assert.Contains("refuses the", await host.FailAsync($"echo wrong | {set}"), StringComparison.Ordinal);

        const string rule = "/etc/ssh/sshd_config.d/no-deletion.conf";
        await host.RunAsync($"echo 'ForceCommand internal-sftp -P remove' >{rule} && systemctl restart ssh");
        var refusal = await host.FailAsync($"echo 'Lager $4711' | {set}");
        Assert.Matches(@"refuses to delete files.*\(restic: Remove", refusal);
        await host.RunAsync($"rm {rule} && systemctl restart ssh && productplatform status | grep '^note *Copy *None'");
        await host.RunAsync($"echo 'Lager $4711' | {set} && systemctl start productplatform-backup");
        Assert.EndsWith(": 2", await host.RunAsync("productplatform copies list"), StringComparison.Ordinal);
        await host.RunAsync("systemctl disable --now ssh");

        Assert.Contains("Mount the disk", await host.FailAsync("productplatform copies set /mnt/disk/shop"), StringComparison.Ordinal);
        await host.RunAsync("productplatform copies set /mnt/shop && productplatform status | grep '^note *Copy .* disk of the backups'");
        Assert.Contains(
            "that its disk is mounted",
            await host.FailAsync("rm -r /mnt/shop; productplatform backup"),
            StringComparison.Ordinal
        );
        await host.RunAsync("productplatform copies off && productplatform status | grep '^note *Copy *None'");
    }

    public static async Task<KeptSheet> CopyToBucketAsync(TestHost host, PublicShop shop)
    {
        var refusal = await host.FailAsync(SetBucket.Replace(Secret, "mistyped-secret", StringComparison.Ordinal));
        Assert.Contains("refuses the key", refusal, StringComparison.Ordinal);

        // The password of a repository that an interrupted command has created isn't lost.
        await host.InterruptAsync($"{SetBucket} >/root/interrupted", "grep --quiet 'Copying it' /root/interrupted");
        var shown = await host.RunAsync(SetBucket);
        var sheet = new KeptSheet(ShownPassword().Match(shown).Groups[1].Value, FindCommand(shown, "in an archive"));

        Assert.NotEmpty(sheet.Password);
        Assert.DoesNotContain(sheet.Password, await host.RunAsync(SetBucket), StringComparison.Ordinal);
        await host.RunAsync("systemctl start productplatform-backup");
        Assert.Matches($"ok +Copy +0 min ago in {Bucket}", await host.RunAsync("productplatform status"));
        using var staff = await shop.SignInAsync();
        Assert.Contains("Last copy: ", await staff.ReadAsync("/admin"), StringComparison.Ordinal);
        return sheet;
    }

    public static async Task SurviveFailuresOfBucketAsync(TestHost host, KeptSheet sheet)
    {
        var filler = Path.Combine(TestNetwork.Folder, "bucket", "filler");
        // MinIO empties its trash every five minutes, which would make room again.
        await TestHost.RunOutsideAsync($"rm -rf '{TestNetwork.Folder}'/bucket/.minio.sys/tmp/.trash/*");
        await TestHost.RunOutsideAsync($"cat /dev/zero >'{filler}' 2>/dev/null || true");
        await AssertOnlyCopyFailsAsync(host, "is full");
        File.Delete(filler);

        await host.RunAsync("ip rule add dport 9000 unreachable");
        await AssertOnlyCopyFailsAsync(host, "can't be reached");
        await host.RunAsync("ip rule delete dport 9000 unreachable");

        await host.RunAsync("productplatform backup && productplatform status");
        await host.FailAsync($"journalctl | grep -e {Secret} -e {sheet.Password}");
        await host.FailAsync(
            $"grep --recursive -e {Secret} -e {sheet.Password} /var/backups/productplatform /var/lib/productplatform* /run/productplatform*/"
        );
    }

    private static async Task AssertOnlyCopyFailsAsync(TestHost host, string cause)
    {
        await host.FailAsync($"{Backups} >/root/count; systemctl reset-failed; systemctl start productplatform-backup");

        await host.RunAsync($"test $({Backups}) -gt $(cat /root/count)");
        Assert.Matches($"ok +Backup .*\nPROBLEM +Copy .*{cause}", await host.FailAsync("productplatform status"));
    }

    [GeneratedRegex(@"Password +(\S+) \(it isn't shown again", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ShownPassword();
}
