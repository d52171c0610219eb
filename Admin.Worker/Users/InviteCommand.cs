using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Admin.Worker.Users;

/// <summary>The command <c>invite-superuser</c> gives a new installation its first account, without a password on any command line.</summary>
internal static class InviteCommand
{
    private const string UserName = "admin";

    private static readonly Option<string> Email = new("--email") { Description = "The email address of a new account.", Required = true };

    internal static Command Create() =>
        new Command(
            "invite-superuser",
            $"If no superuser can sign in yet, creates the user '{UserName}' and prints a link with which it chooses a password."
        )
        {
            Email,
        }.WithAction<AdminWorker>((builder, _) => builder.AddUsers(), RunAsync);

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<AdminDbContext>();
        var superusers = db.Users.Where(user => user.IsSuperuser && user.IsStaff && user.IsActive);
        if (
            await superusers.AnyAsync(
                user => user.PasswordHash != null || db.Set<IdentityUserLogin<int>>().Any(login => login.UserId == user.Id),
                cancellationToken
            )
        )
        {
            await Console.Error.WriteLineAsync(
                "A superuser can sign in already. For a lost password, use 'change-password'.",
                CancellationToken.None
            );
            return 0;
        }

        var invited = await superusers.OrderBy(user => user.Id).FirstOrDefaultAsync(cancellationToken)
            ?? await AddAsync(services, parse.GetRequiredValue(Email), cancellationToken);
        await parse.InvocationConfiguration.Output.WriteLineAsync(
            await CreateLinkAsync(services, invited, cancellationToken),
            CancellationToken.None
        );
        return 0;
    }

    /// <summary>Returns the address at which the user chooses a password.</summary>
    internal static async Task<string> CreateLinkAsync(IServiceProvider services, User user, CancellationToken cancellationToken)
    {
        var key = await services.GetRequiredService<AccountLinks>().CreateAsync(user, CommandTrail.Actor, null, cancellationToken);
        var dashboard = services.GetRequiredService<IConfiguration>()["Proxy:PublicAddress"]?.TrimEnd('/');
        return $"{dashboard}/admin/welcome?key={key}";
    }

    private static async Task<User> AddAsync(IServiceProvider services, string email, CancellationToken cancellationToken)
    {
        var accounts = services.GetRequiredService<Accounts>();
        User user = null!;
        var result = await accounts.ApplyAsync(
            () =>
                accounts.CreateAsync(user = AccountCommands.PrepareSuperuser(services, UserName, email), password: null, cancellationToken),
            cancellationToken
        );
        return result.Succeeded
            ? user
            : throw new InvalidOperationException(
                $"{string.Join(' ', result.Errors.Select(error => error.Description))} Choose another account with 'create-superuser'."
            );
    }
}
