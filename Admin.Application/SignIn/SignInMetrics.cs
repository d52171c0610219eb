using System.Diagnostics.Metrics;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Admin.Application.SignIn;

/// <summary>Counts refused sign-ins by reason. A high number indicates password guessing.</summary>
public sealed class SignInMetrics(IMeterFactory meters)
{
    private static readonly AuditPhrase[] Reasons =
    [
        AuditPhrase.TooManyFailures,
        AuditPhrase.NoSuchAccount,
        AuditPhrase.WrongPassword,
        AuditPhrase.WrongCode,
        AuditPhrase.NotActive,
        AuditPhrase.NotStaff,
    ];

    private readonly Counter<long> _refused = meters
        .Create("ProductPlatform.SignIn")
        .CreateCounter<long>("signin.refused", "{try}", "Refused tries to sign in, by reason.")
        .StartAtZero("reason", Reasons.Select(GetName).Concat(Enum.GetValues<ProviderRefusal>().Select(GetName)));

    internal void Refused(AuditPhrase reason) => Count(GetName(reason));

    internal void Refused(ProviderRefusal reason) => Count(GetName(reason));

    private static string GetName(AuditPhrase reason) => reason.Code.Replace('-', ' ');

    private static string GetName(ProviderRefusal reason) => $"provider: {reason}";

    private void Count(string reason) => _refused.Add(1, new KeyValuePair<string, object?>("reason", reason));
}
