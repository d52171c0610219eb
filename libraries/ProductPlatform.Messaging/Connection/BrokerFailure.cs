using System.Net.Sockets;
using System.Security.Authentication;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Messaging.Connection;

/// <summary>Finds the reason for a connection failure, for operators. The client reports "unreachable" for every failure.</summary>
internal static class BrokerFailure
{
    internal static string GetReason(Exception failure)
    {
        var causes = GetCauses(failure).ToList();
        if (causes.OfType<AuthenticationException>().FirstOrDefault() is { } untrusted)
            return ServerTrust.GetReason(untrusted);

        return causes.OfType<AuthenticationFailureException>().Any()
            ? $"The broker rejected the user or password in ConnectionStrings__{MessagingExtensions.ConnectionName} or RABBIT_MQ_URL."
            : causes[^1].Message;
    }

    /// <summary>Whether no process listens at the address, for example because the broker is starting.</summary>
    internal static bool IsConnectionRefused(Exception failure) =>
        GetCauses(failure).OfType<SocketException>().Any(cause => cause.SocketErrorCode == SocketError.ConnectionRefused);

    private static IEnumerable<Exception> GetCauses(Exception failure) =>
        failure switch
        {
            AggregateException several => several.InnerExceptions.SelectMany(GetCauses),
            { InnerException: { } inner } => GetCauses(inner).Prepend(failure),
            _ => [failure],
        };
}
