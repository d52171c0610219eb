using System.Collections.Concurrent;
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

    // The garbage collector would close a socket without a reference.
    private static readonly ConcurrentBag<Socket> Reservations = [];

    private static int _last = RandomNumberGenerator.GetInt32(MinPort, MaxPort);

    /// <summary>Returns a port that no program uses. It returns each port only once, because the server starts later.</summary>
    /// <exception cref="DistributedApplicationException">No port is left.</exception>
    internal static int Find()
    {
        for (var attempt = 0; attempt < MaxPort - MinPort; attempt++)
        {
            var port = MinPort + (Interlocked.Increment(ref _last) % (MaxPort - MinPort));
            // The check listens for a moment, so it must not touch a port on which another process is about to listen.
            if (TryReserve(port) && IsFree(port))
                return port;
        }

        throw new DistributedApplicationException($"No port from {MinPort} to {MaxPort - 1} is free. Stop the programs that use them.");
    }

    /// <summary>
    /// Keeps <see cref="Find"/> in all processes from returning a port, until this process ends. The reservation is an abstract Unix socket,
    /// which needs no file and no cleanup. Only Linux has these sockets; on other systems, the method always succeeds.
    /// </summary>
    internal static bool TryReserve(int port)
    {
        if (!OperatingSystem.IsLinux())
            return true;

        var reservation = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            reservation.Bind(new UnixDomainSocketEndPoint($"\0productplatform-port-{port}"));
            Reservations.Add(reservation);
            return true;
        }
        catch (SocketException exception)
        {
            reservation.Dispose();
            // A security policy that forbids these sockets must not prevent the start.
            return exception.SocketErrorCode != SocketError.AddressAlreadyInUse;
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
