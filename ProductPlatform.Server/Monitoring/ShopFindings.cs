using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The lines of <c>status</c> about the photos, and about a server that has replaced this one.</summary>
internal static class ShopFindings
{
    /// <param name="inventory">Null if Admin.Worker hasn't answered.</param>
    /// <param name="damaged">The names of the photos whose damage only a comparison with a backup shows.</param>
    public static Finding DescribePhotos(Inventory? inventory, IEnumerable<string> damaged, string folder)
    {
        const string subject = "Photos";
        if (inventory is null)
        {
            var check = Remedy.Status.After("Remove the cause that 'sudo productplatform admin-worker inventory' names");
            return Finding.Note(subject, "They could not be checked.", check);
        }

        var lost = inventory.ListLost();
        var count = lost.Select(picture => picture.Name).Union(damaged).Count();
        if (count == 0)
            return Finding.Ok(subject, $"{inventory.Pictures} in {folder}");

        const string steps = "Check that its disk is mounted, and upload again those that no backup has.";
        var uses = lost is [] ? "" : $"{inventory.DescribeUses()} ";
        return Finding.Problem(subject, $"Missing or damaged in {folder}: {count}. {uses}{steps}", Alert.Photos, BackupStatus.PhotoRemedy);
    }

    public static Finding DescribeReplacement()
    {
        const string subject = "Live shop";
        const string effect = "sends no heartbeat, copies, webhooks or weekly mails.";
        try
        {
            var successor = LiveShop.ReadSuccessor();
            var server = $"The server {successor?.Series} has replaced this one on {successor?.Since.UtcDateTime:yyyy-MM-dd HH:mm} UTC.";
            return Finding.Problem(subject, $"{server} This one {effect} Turn it off.", Alert.Replaced, LiveShop.Confirmation);
        }
        catch (OperationException exception)
        {
            // confirm-live reads the same file. If it is deleted, the next check finds the successor again.
            return Finding.Problem(subject, $"This server {effect} {exception.Message}", Alert.Replaced, Remedy.Status.For("Afterward"));
        }
    }
}
