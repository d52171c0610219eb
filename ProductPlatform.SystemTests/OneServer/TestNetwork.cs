using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>The network that eng/test-install has prepared. The tests are a machine in it, as a visitor on the internet is.</summary>
internal static class TestNetwork
{
    /// <summary>The tests of one network use the hosts one after another, because they share the host names.</summary>
    internal const string Collection = "One server";

    internal const string OwnAddress = "192.0.2.1";
    internal const string ShopHost = "shop.test";
    internal const string AdminHost = "admin.shop.test";
    internal const string OtherHost = "blog.test";
    internal const string Email = "owner@shop.test";

    /// <summary>The command of the manual, with the authority of this network.</summary>
    internal const string Install =
        $"/shared/first/productplatform install {ShopHost} --email {Email} --acme-directory https://{OwnAddress}:14000/dir";

    internal static readonly Uri Shop = new($"https://{ShopHost}");
    internal static readonly Uri Dashboard = new($"https://{AdminHost}");

    internal static string Folder => Requires.Preparation("INSTALL_WORK", "install");

    /// <summary>The commit of the release in /shared/released.</summary>
    internal static string Release => Requires.Preparation("INSTALL_RELEASE", "install");

    /// <summary>The version of /shared/second.tar.gz, which is the unchanged archive. /shared/first has its programs under another version.</summary>
    internal static string Version => Requires.Preparation("INSTALL_VERSION", "install");

    /// <summary>The beginning of the folder in which a server keeps that version.</summary>
    internal static string VersionFolder => $"versions/{Version.Replace('+', '-')}-";

    /// <summary>The folder that the hosts see as /shared.</summary>
    internal static string Shared => Path.Combine(Folder, "shared");

    /// <summary>Changes the DNS records. The file is overwritten in place, because it is mounted.</summary>
    /// <param name="otherAddress">The address of the further names.</param>
    internal static void PointNamesTo(string address, string? otherAddress = null, params string[] furtherNames) =>
        File.WriteAllLines(
            Path.Combine(Folder, "hosts"),
            [
                $"127.0.0.1 localhost {Dns.GetHostName()}",
                "127.0.1.1 server",
                $"{address} {ShopHost} {AdminHost} {OtherHost}",
                .. furtherNames.Select(name => $"{otherAddress} {name}"),
            ]
        );

    /// <summary>Connects to every TCP port of a host.</summary>
    internal static async Task<List<int>> ScanAsync(string address)
    {
        ConcurrentBag<int> open = [];
        await Parallel.ForAsync(1, IPEndPoint.MaxPort + 1, async (port, cancellationToken) =>
        {
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            var connecting = socket.ConnectAsync(IPAddress.Parse(address), port, cancellationToken).AsTask();
            await connecting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (connecting.IsCompletedSuccessfully)
                open.Add(port);
        });
        return [.. open.Order()];
    }
}
