using System.ComponentModel.DataAnnotations;
using Admin.Data.Consistency;
using Admin.Worker.InternalApi;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.ServiceDefaults;

namespace Admin.Worker.Consistency;

/// <summary>Options for the regular comparison of Admin and Main; configuration section <c>Consistency</c>.</summary>
internal sealed class ConsistencyOptions
{
    internal const string SectionName = "Consistency";

    /// <summary>False to report lost events without delivering them.</summary>
    public bool Repair { get; set; } = true;

    /// <summary>The pause between two rounds.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a worker has to apply the messages that it has taken from its queue.</summary>
    internal TimeSpan ApplyTime { get; set; } = MessagingOptions.StopTimeout;

    /// <summary>How long a round waits for events in transit.</summary>
    internal TimeSpan TransitWait { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How many products have their like counts in memory at once. Main can need one pass over its likes for each such range.</summary>
    internal int CountsInMemory { get; set; } = 10_000;
}

internal static class ConsistencyExtensions
{
    /// <summary>Adds the regular comparison, with its health check and its metrics.</summary>
    internal static void AddConsistency(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<ConsistencyOptions>(ConsistencyOptions.SectionName);
        builder.AddOptionalMainClient();
        builder.AddLikeComparison();
        builder.AddConsistencyHealth();
        builder.Services.AddScoped<CatalogueComparison>();
        builder.Services.AddScoped<CatalogueRepair>();
        builder.Services.AddScoped<LikeCounter>();
        builder.Services.AddScoped<LikeRepair>();
        builder.Services.AddScoped<RoundRunner>();
        builder.Services.AddSingleton<ConsistencyMonitor>();
        builder.Services.AddHostedService<ConsistencyJob>();
    }

    /// <summary>Adds what the regular comparison shares with <c>reconcile</c>.</summary>
    internal static void AddLikeComparison(this IHostApplicationBuilder builder)
    {
        builder.AddDeadLetters();
        builder.Services.AddScoped<LikeCountCorrector>();
        builder.Services.AddScoped<LikeComparison>();
        builder.Services.AddScoped<LossFinder>();
    }
}
