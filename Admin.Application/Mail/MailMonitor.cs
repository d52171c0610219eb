using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Mail;

namespace Admin.Application.Mail;

/// <summary>Checks the mail server in the background, so that health requests neither wait for it nor cause connections to it.</summary>
public sealed class MailMonitor(Mailer mailer, TimeProvider time) : BackgroundService, IHealthCheck
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>Servers lock an account after frequent wrong passwords.</summary>
    private static readonly TimeSpan IntervalAfterRefusal = TimeSpan.FromMinutes(15);

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(
            mailer.ServerFailure is null
                ? HealthCheckResult.Healthy("available")
                : HealthCheckResult.Degraded("takes no mail; the log names the cause")
        );

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await mailer.CheckAsync().WaitAsync(stoppingToken);
            await Task.Delay(mailer.ServerFailure is { IsTemporary: false } ? IntervalAfterRefusal : Interval, time, stoppingToken);
        }
    }
}

public static class MailExtensions
{
    public static void AddMail(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<SmtpOptions>(SmtpOptions.SectionName);
        builder.Services.AddSingleton<Mailer>();
        if (string.IsNullOrWhiteSpace(builder.Configuration[$"{SmtpOptions.SectionName}:{nameof(SmtpOptions.Host)}"]))
            return;

        builder.Services.AddSingleton<MailMonitor>();
        builder.Services.AddHostedService(services => services.GetRequiredService<MailMonitor>());
        builder.Services.AddHealthChecks().AddCheck<MailMonitor>("mail");
    }
}
