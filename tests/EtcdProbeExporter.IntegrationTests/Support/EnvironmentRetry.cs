using System.Collections.Concurrent;
using EtcdProbeExporter.Harness;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>Runs a failed test once more if the harness reported to <see cref="EnvironmentFailures"/> during that test.</summary>
internal static class EnvironmentRetry
{
    /// <summary>The start of the line that is added to the output of a retried test. eng/test.sh lists these lines.</summary>
    public const string Marker = "Retried because ";

    public static async Task<RunSummary> RunAsync(Func<IMessageBus, Task<RunSummary>> runTest, IMessageBus bus)
    {
        var evidence = EnvironmentFailures.Collect();
        using var attempt = new MessageBuffer(bus);
        var summary = await runTest(attempt);

        // If xUnit runs the rows of a theory as one test case, the evidence may belong to another row than the failure.
        if (summary is { Total: 1, Failed: 1 } && evidence.Count > 0)
        {
            var failure = attempt.Messages.OfType<ITestFailed>().Single();
            var note = $"{Marker}{evidence.First()}. The first attempt failed with: {failure.Messages[0]}\n";
            attempt.Messages.Clear();
            summary = await runTest(attempt);
            Forward(message => message switch
            {
                ITestPassed passed => new TestPassed(passed.Test, passed.ExecutionTime, note + passed.Output),
                ITestFailed failed => new TestFailed(
                    failed.Test, failed.ExecutionTime, note + failed.Output,
                    failed.ExceptionTypes, failed.Messages, failed.StackTraces, failed.ExceptionParentIndices),
                _ => message,
            });
        }
        else
        {
            Forward(message => message);
        }

        return summary;

        void Forward(Func<IMessageSinkMessage, IMessageSinkMessage> map)
        {
            foreach (var message in attempt.Messages)
            {
                bus.QueueMessage(map(message));
            }
        }
    }

    /// <summary>
    /// Holds back the messages of an attempt until it is known whether the attempt counts. The first start of the test case is forwarded at
    /// once, so that the runner can name a test that hangs.
    /// </summary>
    private sealed class MessageBuffer(IMessageBus bus) : IMessageBus
    {
        private bool _hasStarted;

        public ConcurrentQueue<IMessageSinkMessage> Messages { get; } = new();

        public bool QueueMessage(IMessageSinkMessage message)
        {
            if (message is not ITestCaseStarting)
            {
                Messages.Enqueue(message);
            }
            else if (!_hasStarted)
            {
                _hasStarted = true;
                return bus.QueueMessage(message);
            }

            return true;
        }

        public void Dispose()
        {
        }
    }
}
