using System.Security.Cryptography;
using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker.Users;

/// <summary>
/// The command <c>claim-admin</c> gives the owner of a server the account that the AppHost has created in a data directory. That account
/// has a placeholder address, and a password that is stored on another machine.
/// </summary>
internal static class ClaimAdminCommand
{
    private static readonly Option<string> Email = new("--email") { Description = "The email address of the owner.", Required = true };

    internal static Command Create() =>
        new Command(
            "claim-admin",
            "Gives the administrator of a data directory this address, removes its password and second factor, and prints a password link."
        )
        {
            Email,
        }.WithAction<AdminWorker>((builder, _) => builder.AddUsers(), RunAsync);

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<AdminDbContext>();
        var email = parse.GetRequiredValue(Email);
        // Accounts.ApplyAsync would refuse to remove the password of the last superuser.
        var admin = await db.InTransactionAsync(token => ClaimAsync(services, email, token), cancellationToken);
        if (admin is null)
            return 0;

        var link = await InviteCommand.CreateLinkAsync(services, admin, cancellationToken);
        var address = email.Equals(admin.Email, StringComparison.OrdinalIgnoreCase)
            ? $"The user '{admin.Label}' now has the address {email}."
            : $"The user '{admin.Label}' keeps the address {admin.Email}, because another user has {email}.";
        await parse.InvocationConfiguration.Output.WriteLineAsync(
            $"""
            {address}
            Its previous password no longer works, and it has no second factor. Add one again in My account.
            Open this link to choose the password of '{admin.Label}'. It works once, for {AccountLinks.Lifetime.Days} days:
            {link}
            """,
            CancellationToken.None
        );
        return 0;
    }

    /// <returns>Null if the AppHost has created none of the active superusers.</returns>
    private static async Task<User?> ClaimAsync(IServiceProvider services, string email, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<AdminDbContext>();
        var audit = services.GetRequiredService<AuditLog>();
        var generated = await db
            .Users.Where(user => user.InitialPasswordHash != null || user.Email == FirstSuperuser.Email)
            .OrderBy(user => user.Id)
            .ToListAsync(cancellationToken);
        var admin = generated.Find(user => user is { IsSuperuser: true, IsStaff: true, IsActive: true });
        // An account that has lost its rights can still have the generated password.
        foreach (var user in generated.Where(user => user == admin || user.PasswordHash == user.InitialPasswordHash))
        {
            if (user.PasswordHash is not null)
                audit.Add(AuditKind.PasswordChanged, CommandTrail.Actor, null, AuditText.FromUser(user.Label));
            user.PasswordHash = null;
            user.SecurityStamp = Guid.NewGuid().ToString();
        }

        if (admin is not null && !await db.Users.AnyAsync(user => user.Email == email, cancellationToken))
        {
            audit.Add(AuditKind.UserChanged, CommandTrail.Actor, null, AuditText.FromUser(admin.Label), AuditPhrase.Was.With(admin.Email!));
            admin.Email = email;
            // This hash of a random password marks the account, so that a repeated command finds it under its new address.
            admin.InitialPasswordHash ??= services
                .GetRequiredService<IPasswordHasher<User>>()
                .HashPassword(admin, RandomNumberGenerator.GetHexString(32));
        }

        if (admin is { HasSecondFactor: true })
        {
            audit.Add(AuditKind.UserChanged, CommandTrail.Actor, null, AuditText.FromUser(admin.Label), AuditPhrase.SecondFactorRemoved);
            if (await services.GetRequiredService<SecondFactors>().RemoveAsync(admin, cancellationToken) is { Succeeded: false } result)
                throw new InvalidOperationException(string.Join(' ', result.Errors.Select(error => error.Description)));
        }

        await db.SaveChangesAsync(cancellationToken);
        return admin;
    }
}
