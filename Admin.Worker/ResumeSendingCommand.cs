using Admin.Data.Sending;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker;

/// <summary>The command <c>resume-sending</c>, for a shop whose receivers may have heard from another server.</summary>
internal static class ResumeSendingCommand
{
    internal static Command Create() =>
        new Command(
            "resume-sending",
            "Turns on webhooks and weekly mails. Each webhook gets catalogue.reset, and the mail of the last week is left out."
        ).WithAction<AdminWorker>((_, _) => { }, RunAsync);

    private static Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<AdminDbContext>();
        return db.InTransactionAsync(
            async token =>
            {
                await SendingHold.RestartAsync(db, services.GetRequiredService<TimeProvider>(), token);
                ActivatorUtilities
                    .CreateInstance<AuditLog>(services)
                    .Add(AuditKind.SettingsChanged, CommandTrail.Actor, address: null, AuditPhrase.Shop, AuditPhrase.SendingAllowed);
                await db.SaveChangesAsync(token);
                return 0;
            },
            cancellationToken
        );
    }
}
