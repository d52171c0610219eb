namespace Admin.Data.Sending;

/// <summary>Lets a server that another one has replaced stop its webhooks and weekly mails.</summary>
public sealed class SendingOptions
{
    public const string SectionName = "Sending";

    /// <summary>Nothing is sent while this file exists. Unlike <see cref="SendingHold"/>, it can be set before the database runs.</summary>
    public string? HoldFile { get; set; }

    public bool IsHeld() => File.Exists(HoldFile);
}
