using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace ProductPlatform.Hosting;

/// <summary>Finds free TCP ports on the loopback interface.</summary>
internal static class LoopbackPort
{
    /// <summary>The first port that <see cref="Find"/> can return. The orchestrator selects lower ones for the services.</summary>
    internal const int MinPort = 20000;

    // Linux assigns ports from 32768 to outgoing connections, which could conflict with a server that starts later.
    private const int MaxPort = 32700;

    private static int _last = RandomNumberGenerator.GetInt32(MinPort, MaxPort);

    /// <summary>Returns a port that no program uses. It returns each port only once, because the server starts later.</summary>
    internal static int Find()
    {
        while (true)
        {
            var port = MinPort + (Interlocked.Increment(ref _last) % (MaxPort - MinPort));
            if (IsFree(port))
                return port;
        }
    }

    internal static bool IsFree(int port) => Check(port) == PortState.Free;

    internal static PortState Check(int port)
    {
        var state = Check(IPAddress.Loopback, port);
        return state == PortState.Free && Socket.OSSupportsIPv6 ? Check(IPAddress.IPv6Loopback, port) : state;
    }

    private static PortState Check(IPAddress address, int port)
    {
        using var listener = new TcpListener(address, port);
        try
        {
            listener.Start();
            return PortState.Free;
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return PortState.InUse;
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AccessDenied)
        {
            return PortState.Forbidden;
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressNotAvailable)
        {
            // Without this loopback address (no IPv6), no program can listen on it.
            return PortState.Free;
        }
    }
}

internal enum PortState
{
    Free,
    InUse,

    /// <summary>The port needs privileges, or the system has reserved it, as Windows does for Hyper-V.</summary>
    Forbidden,
}
