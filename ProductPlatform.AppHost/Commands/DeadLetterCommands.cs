using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.DeadLetters;

namespace ProductPlatform.AppHost.Commands;

/// <summary>Adds commands for the dead letters of a worker to the Aspire dashboard and to 'aspire resource'.</summary>
internal static class DeadLetterCommands
{
    private const int MaxListed = 50;
    private static readonly TimeSpan ReplayTimeout = TimeSpan.FromSeconds(10);

    public static IResourceBuilder<ProjectResource> WithDeadLetterCommands(
        this IResourceBuilder<ProjectResource> worker,
        string queue,
        IResourceBuilder<IResourceWithConnectionString> messaging
    ) =>
        worker
            .WithCommand(
                "dead-letters",
                "Dead letters",
                context => RunAsync(context, messaging.Resource, store => ListAsync(store, queue, context.CancellationToken)),
                new CommandOptions
                {
                    Description = $"Count the dead letters of '{queue}' and list the oldest {MaxListed}.",
                    IconName = "MailAlert",
                    IsHighlighted = true,
                }
            )
            .WithCommand(
                "dead-letters-replay",
                "Replay all dead letters",
                context => RunAsync(context, messaging.Resource, store => ReplayAsync(store, queue, context.CancellationToken)),
                new CommandOptions
                {
                    Description = $"Send all dead letters back to '{queue}'. Each is processed once.",
                    ConfirmationMessage = $"Send all dead letters back to '{queue}'?",
                    IconName = "ArrowReply",
                    IsHighlighted = true,
                }
            )
            .WithCommand(
                "dead-letters-discard",
                "Discard all dead letters",
                context =>
                    RunAsync(context, messaging.Resource, async store =>
                        CommandResults.Success(
                            $"{await store.DiscardAsync(queue, _ => true, context.CancellationToken)} dead letters "
                                + $"of '{queue}' were discarded."
                        )
                    ),
                new CommandOptions
                {
                    Description = $"Permanently delete all dead letters of '{queue}'.",
                    ConfirmationMessage = $"Permanently delete all dead letters of '{queue}'?",
                    IconName = "Delete",
                }
            );

    private static async Task<ExecuteCommandResult> RunAsync(
        ExecuteCommandContext context,
        IResourceWithConnectionString messaging,
        Func<DeadLetterStore, Task<ExecuteCommandResult>> command
    )
    {
        if (await messaging.GetConnectionStringAsync(context.CancellationToken) is not { } address)
            return CommandResults.Failure("The broker has not started yet.");

        try
        {
            return await command(DeadLetterStore.Create(address, context.Services.GetRequiredService<IConfiguration>()));
        }
        catch (BrokerUnavailableException exception)
        {
            return CommandResults.Failure(exception.Message);
        }
    }

    private static async Task<ExecuteCommandResult> ReplayAsync(DeadLetterStore store, string queue, CancellationToken cancellationToken)
    {
        var report = await store.ReplayAsync(queue, _ => true, ReplayTimeout, cancellationToken);
        return Show($"{report.Letters.Count} dead letters were sent back to '{queue}'.", DeadLetterText.FormatReport(report));
    }

    private static async Task<ExecuteCommandResult> ListAsync(DeadLetterStore store, string queue, CancellationToken cancellationToken)
    {
        var page = await store.ListAsync(queue, 0, MaxListed, cancellationToken);
        return Show($"{page.Total} dead letters of '{queue}'.", DeadLetterText.FormatTable(page, skip: 0));
    }

    private static ExecuteCommandResult Show(string summary, string details) =>
        CommandResults.Success(summary, details, CommandResultFormat.Text, displayImmediately: true);
}
