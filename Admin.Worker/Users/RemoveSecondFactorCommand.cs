using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Admin.Worker.Users;

/// <summary>The command <c>remove-second-factor</c> helps a user who has lost both the authenticator app and the recovery codes.</summary>
internal static class RemoveSecondFactorCommand
{
    private static readonly Argument<string> Account = new("username") { Description = "The user name or email address of the account." };

    internal static Command Create() =>
        new Command("remove-second-factor", "Removes the authenticator app and the recovery codes of an account, and ends its sessions.")
        {
            Account,
        }.WithAction<AdminWorker>((builder, _) => builder.AddUsers(), RunAsync);

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var name = parse.GetRequiredValue(Account);
        var db = services.GetRequiredService<AdminDbContext>();
        var account = await services.GetRequiredService<UserManager<User>>().FindByNameAsync(name)
            ?? await db.Users.SingleOrDefaultAsync(user => user.Email == name, cancellationToken)
            ?? throw new InvalidOperationException($"Error: user '{name}' does not exist.");
        if (!account.HasSecondFactor)
        {
            Console.WriteLine($"{account.Label} has no second factor. Nothing was changed.");
            return 0;
        }

        var result = await services
            .GetRequiredService<Accounts>()
            .ApplyAsync(() => RemoveAsync(services, account.Id, cancellationToken), cancellationToken);
        return AccountCommands.Report(result, $"Second factor removed for {account.Label}. The password is enough to sign in.") ? 0 : 1;
    }

    private static async Task<IdentityResult> RemoveAsync(IServiceProvider services, int id, CancellationToken cancellationToken)
    {
        var user = await services.GetRequiredService<AdminDbContext>().Users.SingleAsync(found => found.Id == id, cancellationToken);
        // The user has probably tried several codes before asking for help.
        var account = services.GetRequiredService<UserManager<User>>().NormalizeName(user.Label);
        await services.GetRequiredService<SignInFailures>().ResetAllAsync(account, cancellationToken);
        services
            .GetRequiredService<AuditLog>()
            .Add(AuditKind.UserChanged, CommandTrail.Actor, null, AuditText.FromUser(user.Label), AuditPhrase.SecondFactorRemoved);
        return await services.GetRequiredService<SecondFactors>().RemoveAsync(user, cancellationToken);
    }
}
