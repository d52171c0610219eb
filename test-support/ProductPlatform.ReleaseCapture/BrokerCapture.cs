using RabbitMQ.Client;

namespace ProductPlatform.ReleaseCapture;

/// <summary>Reads the messages of a release from its broker.</summary>
internal sealed class BrokerCapture(IChannel channel)
{
    private const string Queue = "capture";

    /// <summary>The exchange of each event. <see cref="ShopCapture"/> must cause all of them.</summary>
    private readonly Dictionary<string, string> _exchanges = new()
    {
        ["product_created"] = "product_created",
        ["product_updated"] = "product_created",
        ["product_deleted"] = "product_created",
        ["product_liked"] = "product_liked",
        ["product_unliked"] = "main.product_unliked",
        ["visits_counted"] = "main.visits_counted",
        ["arrivals_counted"] = "main.arrivals_counted",
        ["shop_changed"] = "admin.shop_changed",
        ["page_changed"] = "admin.page_changed",
    };

    public List<StoredMessage> Events { get; } = [];

    /// <summary>Binds a queue that gets a copy of each event from now on.</summary>
    public async Task ListenAsync()
    {
        await channel.QueueDeclareAsync(Queue, durable: true, exclusive: false, autoDelete: false);
        foreach (var exchange in _exchanges.Values.Distinct())
            await channel.QueueBindAsync(Queue, exchange, "#");
    }

    /// <summary>Adds the new copies to <see cref="Events"/>, and returns whether each kind of event is among them.</summary>
    public async Task<bool> ReceiveAsync()
    {
        while (await channel.BasicGetAsync(Queue, autoAck: true) is { } message)
            Events.Add(StoredMessage.From(message));
        return _exchanges.Keys.All(type => Events.Exists(message => message.Type == type));
    }

    public async Task<StoredMessage> TakeDeadLetterAsync()
    {
        BasicGetResult? letter = null;
        await Waiting.UntilAsync(async () => (letter = await channel.BasicGetAsync("main.dead", autoAck: true)) is not null);
        return StoredMessage.From(letter!);
    }
}
