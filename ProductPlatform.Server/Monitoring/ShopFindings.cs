using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;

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
            const string advice = "They could not be checked. For the reason, run: sudo productplatform admin-worker inventory";
            return new(subject, advice) { IsNote = true };
        }

        var lost = inventory.ListLost();
        var count = lost.Select(picture => picture.Name).Union(damaged).Count();
        if (count == 0)
            return new(subject, $"{inventory.Pictures} in {folder}");

        const string remedy = $"Check that its disk is mounted. To bring them back, run: {InstalledPlatform.Repair}";
        var uses = lost is [] ? "" : $"{inventory.DescribeUses()} ";
        return new(subject, $"Missing or damaged in {folder}: {count}. {uses}{remedy}", Alert.Photos);
    }

    public static Finding DescribeReplacement()
    {
        const string subject = "Live shop";
        const string effect =
            "This one sends no heartbeat, copies, webhooks or weekly mails. Turn it off. "
            + $"If it is the real shop, run: sudo productplatform {LiveShop.ConfirmCommand}";
        try
        {
            var successor = LiveShop.ReadSuccessor();
            var server = $"The server {successor?.Series} has replaced this one on {successor?.Since.UtcDateTime:yyyy-MM-dd HH:mm} UTC.";
            return new(subject, $"{server} {effect}", Alert.Replaced);
        }
        catch (OperationException exception)
        {
            return new(subject, $"{exception.Message} {effect}", Alert.Replaced);
        }
    }
}
