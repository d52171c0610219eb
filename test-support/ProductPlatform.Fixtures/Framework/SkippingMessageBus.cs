using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace ProductPlatform.Fixtures.Framework;

/// <summary>Reports tests that <see cref="Requires"/> has ended as skipped, because xunit 2 can't skip a test that has started.</summary>
internal sealed class SkippingMessageBus(IMessageBus inner) : IMessageBus
{
    private int _skipped;

    internal int Skipped => _skipped;

    public bool QueueMessage(IMessageSinkMessage message)
    {
        if (message is not ITestFailed failed)
            return inner.QueueMessage(message);

        // The exception of a fixture is wrapped in others.
        var index = Array.IndexOf(failed.ExceptionTypes, typeof(MissingRequirementException).FullName);
        if (index < 0)
            return inner.QueueMessage(message);

        Interlocked.Increment(ref _skipped);
        return inner.QueueMessage(new TestSkipped(failed.Test, failed.Messages[index]));
    }

    public void Dispose()
    {
        // The runner owns the inner bus.
    }
}
