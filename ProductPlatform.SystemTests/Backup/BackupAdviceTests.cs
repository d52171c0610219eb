using ProductPlatform.Operations;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.Settings;
using ProductPlatform.SystemTests.OneServer;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests that a server's messages about backups name the command that helps, and end when it has worked.</summary>
public sealed class BackupAdviceTests
{
    private static readonly DateTimeOffset Night = new(2026, 3, 4, 3, 0, 0, TimeSpan.Zero);

    [Fact]
    public void A_backup_with_lost_photos_names_repair_until_a_backup_has_them()
    {
        var good = new BackupStatus(Night, Problem: null);

        var lost = good.After(BackupAfter(hours: 1), lacksPhotos: true);
        var repaired = lost.After(BackupAfter(hours: 2), lacksPhotos: false);

        Assert.Equal(Night, lost.LastGood);
        Assert.Equal("productplatform repair", Advice.FindCommand(Describe(lost).Text));
        Assert.Equal(Night.AddHours(2), repaired.LastGood);
        Assert.Null(Describe(repaired).Alert);
    }

    [Fact]
    public void A_backup_that_is_not_copied_does_not_end_a_failure_of_the_copy_command()
    {
        var status = new BackupStatus(Night, BackupStatus.CopyCommandFailure).After(BackupAfter(hours: 1), lacksPhotos: false);

        Assert.Equal("productplatform backup", Advice.FindCommand(Describe(status).Text));
    }

    [Fact]
    public async Task A_restore_of_a_repository_names_the_option_for_it()
    {
        using var files = new TemporaryData();
        files.Add("config");
        files.Add("snapshots/4f2a");

        var error = await Assert.ThrowsAsync<OperationException>(() => RestoreCommand.OpenAsync(files.Folder, CancellationToken.None));

        Assert.Contains("Run: sudo productplatform restore --from ", error.Message, StringComparison.Ordinal);
    }

    private static Operations.Backups.Backup BackupAfter(int hours) => Operations.Backups.Backup.Name("backups", Night.AddHours(hours));

    private static Finding Describe(BackupStatus status) => BackupFindings.DescribeBackup(status, new ServerOptions(), Night.AddHours(3));
}
