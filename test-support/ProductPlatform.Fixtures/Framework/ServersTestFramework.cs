using System.Reflection;
using ProductPlatform.TestEnvironment.Servers;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace ProductPlatform.Fixtures.Framework;

/// <summary>
/// Adds what xunit 2 lacks: it skips tests that can't run on this machine, and stops the shared servers and the browser after the last test.
/// </summary>
public sealed class ServersTestFramework(IMessageSink messages) : XunitTestFramework(messages)
{
    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    private sealed class Executor(AssemblyName assemblyName, ISourceInformationProvider source, IMessageSink messages)
        : XunitTestFrameworkExecutor(assemblyName, source, messages)
    {
        protected override async void RunTestCases(
            IEnumerable<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions
        )
        {
            using var runner = new Runner(TestAssembly, testCases, DiagnosticMessageSink, executionMessageSink, executionOptions);
            await runner.RunAsync();
        }
    }

    private sealed class Runner(
        ITestAssembly assembly,
        IEnumerable<IXunitTestCase> testCases,
        IMessageSink messages,
        IMessageSink executionMessages,
        ITestFrameworkExecutionOptions options
    ) : XunitTestAssemblyRunner(assembly, testCases, messages, executionMessages, options)
    {
        private readonly ProcessEnvironment _environment = new();

        protected override async Task AfterTestAssemblyStartingAsync()
        {
            await base.AfterTestAssemblyStartingAsync();
            Aggregator.Run(ProcessEnvironment.RequireNoInstanceRole);
            TestCollectionOrderer = new CollectionsFirst();
        }

        protected override async Task<RunSummary> RunTestCollectionsAsync(
            IMessageBus messageBus,
            CancellationTokenSource cancellationTokenSource
        )
        {
            // On a build server, a missing program must not hide tests.
            if (Environment.GetEnvironmentVariable("REQUIRE_ALL_TESTS") == "1")
                return await base.RunTestCollectionsAsync(messageBus, cancellationTokenSource);

            using var skipping = new SkippingMessageBus(messageBus);
            var summary = await base.RunTestCollectionsAsync(skipping, cancellationTokenSource);
            summary.Failed -= skipping.Skipped;
            summary.Skipped += skipping.Skipped;
            return summary;
        }

        protected override async Task BeforeTestAssemblyFinishedAsync()
        {
            await Browser.Chrome.StopSharedAsync();
            await Hosts.AppPool.StopAllAsync();
            await ServerPair.StopSharedAsync();
            Aggregator.Run(_environment.RequireUnchanged);
            await base.BeforeTestAssemblyFinishedAsync();
        }
    }
}
