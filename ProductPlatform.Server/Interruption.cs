using System.Runtime.InteropServices;

namespace ProductPlatform.Server;

/// <summary>Turns the signals that would end the process into a cancellation, so that an upgrade can return to the previous version.</summary>
internal sealed class Interruption : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;

    internal Interruption()
    {
        PosixSignal[] signals = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];
        _registrations = Array.ConvertAll(signals, signal => PosixSignalRegistration.Create(signal, Interrupt));
    }

    internal CancellationToken Token => _source.Token;

    public void Dispose()
    {
        foreach (var registration in _registrations)
            registration.Dispose();
        _source.Dispose();
    }

    private void Interrupt(PosixSignalContext context)
    {
        context.Cancel = true;
        if (context.Signal == PosixSignal.SIGHUP)
        {
            // The SSH connection is gone, and writing to its terminal would fail.
            Console.SetOut(TextWriter.Null);
            Console.SetError(TextWriter.Null);
        }

        _source.Cancel();
    }
}
