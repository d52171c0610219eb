using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Admin.Worker.Users;

/// <summary>
/// Manages the user <c>admin</c> in Development and under the AppHost, which generates its password, <c>admin-password</c>.
/// The account is created if no superuser exists. If the setting changes, the account gets the new password. A password that the user has
/// chosen is kept until then. In a deployment, an operator creates the first superuser.
/// </summary>
internal sealed partial class FirstSuperuser(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    AccountLinks links,
    AuditLog audit,
    IPasswordHasher<User> hasher,
    IPasswordValidator<User> rules,
    IConfiguration configuration,
    IHostEnvironment environment,
    IServiceProvider services,
    ILogger<FirstSuperuser> logger
)
{
    internal const string Email = "admin@localhost";

    private const string UserName = "admin";

    /// <summary>The key of the sign-in link. Only a running AppHost sets it; deployments have none.</summary>
    private string? SignInKey => configuration["Admin:SignInKey"] is { Length: > 0 } key ? key : null;

    internal async Task ApplyAsync(CancellationToken cancellationToken)
    {
        await ApplyPasswordAsync(cancellationToken);
        await StoreLinkAsync(cancellationToken);
    }

    /// <summary>Stores the link with which the AppHost lets its user sign in once.</summary>
    private async Task StoreLinkAsync(CancellationToken cancellationToken)
    {
        if (SignInKey is not { } key)
            return;

        var superuser = await db
            .Users.Where(user => user.IsSuperuser && user.IsActive && user.IsStaff)
            .OrderByDescending(user => user.UserName == UserName)
            .ThenBy(user => user.Id)
            .FirstOrDefaultAsync(cancellationToken);
        if (superuser is not null)
            await links.StoreSignInAsync(superuser, key, CommandTrail.Actor, cancellationToken);
    }

    private async Task ApplyPasswordAsync(CancellationToken cancellationToken)
    {
        if (configuration["Admin:Password"] is not { Length: > 0 } password)
            return;

        if (!environment.IsDevelopment() && SignInKey is null)
        {
            Log.OutsideDevelopment(logger);
            return;
        }

        if (!await accounts.HasSuperuserAsync(cancellationToken))
        {
            await CheckRulesAsync(
                new User
                {
                    Name = UserName,
                    UserName = UserName,
                    Email = Email,
                },
                password
            );
            await AccountCommands.AddSuperuserAsync(services, UserName, Email, password, checkPassword: false, cancellationToken);
        }

        if (await users.FindByNameAsync(UserName) is not { IsSuperuser: true, IsStaff: true, IsActive: true, PasswordHash: not null } admin)
        {
            Log.NoSuchSuperuser(logger, UserName);
            return;
        }

        var applied = admin.InitialPasswordHash;
        // This setting has already been applied. The user may have chosen another password since.
        if (applied is not null && hasher.VerifyHashedPassword(admin, applied, password) != PasswordVerificationResult.Failed)
            return;

        var isPassword = await users.CheckPasswordAsync(admin, password);
        // The same hash shows that the user hasn't chosen another password.
        var hash = isPassword ? admin.PasswordHash : hasher.HashPassword(admin, password);
        if (!isPassword && applied is not null)
        {
            await CheckRulesAsync(admin, password);
            await ChangeAsync(hash, cancellationToken);
            return;
        }

        if (!isPassword)
            Log.PasswordKept(logger, UserName);
        admin.InitialPasswordHash = hash;
        await db.SaveChangesAsync(cancellationToken);
    }

    /// <summary>Refuses a weak password, except in Development.</summary>
    private async Task CheckRulesAsync(User admin, string password)
    {
        if (environment.IsDevelopment() || await rules.ValidateAsync(users, admin, password) is not { Succeeded: false } result)
            return;

        throw new InvalidOperationException(
            $"Parameters:admin-password is too weak for {environment.EnvironmentName}. "
                + $"{string.Join(' ', result.Errors.Select(error => error.Description))} "
                + "Set another password, or remove the setting to generate one."
        );
    }

    /// <summary>Sets the password from the changed setting, as for the database servers, and ends the user's sessions.</summary>
    private async Task ChangeAsync(string hash, CancellationToken cancellationToken)
    {
        var result = await accounts.ApplyAsync(
            async () =>
            {
                // Don't call SetPasswordAsync: the password rules don't apply to a password that a developer configures.
                var admin = (await users.FindByNameAsync(UserName))!;
                admin.PasswordHash = hash;
                admin.InitialPasswordHash = hash;
                audit.Add(AuditKind.PasswordChanged, "command line", null, AuditText.FromUser(UserName), AuditPhrase.BySetting);
                return await users.UpdateSecurityStampAsync(admin);
            },
            cancellationToken
        );
        if (!result.Succeeded)
        {
            throw new InvalidOperationException(
                $"The password of '{UserName}' was not changed: {string.Join(' ', result.Errors.Select(error => error.Description))}"
            );
        }

        Log.PasswordChanged(logger, UserName);
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Information,
            "The password of user '{User}' was changed to the value of admin-password. Existing sessions have ended."
        )]
        internal static partial void PasswordChanged(ILogger logger, string user);

        [LoggerMessage(
            LogLevel.Information,
            "User '{User}' keeps a password that differs from admin-password. To change it, set a new admin-password or run 'change-password'."
        )]
        internal static partial void PasswordKept(ILogger logger, string user);

        [LoggerMessage(
            LogLevel.Warning,
            "admin-password was not applied, because other superusers exist and '{User}' is not an active superuser."
        )]
        internal static partial void NoSuchSuperuser(ILogger logger, string user);

        [LoggerMessage(
            LogLevel.Warning,
            "Admin:Password is ignored outside Development. Create the first superuser with 'create-superuser'."
        )]
        internal static partial void OutsideDevelopment(ILogger logger);
    }
}
