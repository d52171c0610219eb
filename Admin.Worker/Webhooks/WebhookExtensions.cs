using System.ComponentModel.DataAnnotations;
using Admin.Data.Sending;
using Admin.Data.Webhooks;
using ProductPlatform.Catalogue;
using ProductPlatform.Processes.Outbound;
using ProductPlatform.ServiceDefaults;

namespace Admin.Worker.Webhooks;

internal sealed class WebhookOptions : OutboundOptions
{
    internal const string SectionName = "Webhooks";

    /// <summary>The time until the status of an answer.</summary>
    [Range(typeof(TimeSpan), "00:00:01", WebhookRound.MaxTimeout)]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);
}

internal static class WebhookExtensions
{
    internal static void AddWebhooks(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<WebhookOptions>(WebhookOptions.SectionName);
        builder.AddSettings<SendingOptions>(SendingOptions.SectionName);
        builder.AddSettings<StorefrontOptions>(StorefrontOptions.SectionName);
        builder.Services.AddSingleton<WebhookMetrics>();
        builder.Services.AddSingleton<ShopAddresses>();
        builder.Services.AddSingleton<WebhookSender>();
        builder.Services.AddHostedService<WebhookService>();
    }
}
