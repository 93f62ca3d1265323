using Failover.Driver;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Tests.Driver;

/// <summary>Messages from other members wait for the driver's loop in a bounded queue.</summary>
public sealed class ChannelTableTests
{
    [Fact]
    public async Task A_member_that_sends_faster_than_the_loop_reads_gets_backpressure()
    {
        const int Messages = 20_000;
        var inbox = new Inbox(TimeProvider.System);
        var channel = new EagerChannel(Messages);
        var (received, closed) = (0, false);
        new ChannelTable(inbox, NullLogger.Instance).Add(channel, (_, _, _) => received++, (_, _, _, _) => closed = true);

        // The loop is busy, so inputs are read but not completed. The one extra input is either the backpressure wait or the end of the
        // channel.
        Queue<Input> inputs = [];
        while (inputs.Count <= channel.Read)
        {
            inbox.Take(inputs, timeout: null);
        }

        Assert.InRange(channel.Read, 1, Messages / 10);
        inputs.ToList().ForEach(input => input.Handle(default));
        while (!closed)
        {
            inputs.Clear();
            inbox.Take(inputs, timeout: null);
            inputs.ToList().ForEach(input => input.Handle(default));
        }

        Assert.Equal(Messages, received);
    }

    [Fact]
    public void Reading_never_waits_for_a_loop_that_keeps_up()
    {
        // Such a wait would end on the thread pool, and stop the renewals while that is starved.
        const int Messages = 5_000;
        var inbox = new Inbox(TimeProvider.System);
        var (received, waits) = (0, 0);
        using var finished = new ManualResetEventSlim();
        new ChannelTable(inbox, NullLogger.Instance)
            .Add(new EagerChannel(Messages) { AfterEach = HandleInputs }, (_, _, _) => received++, (_, _, _, _) => { });

        Assert.True(finished.Wait(Eventually.Limit, TestContext.Current.CancellationToken));
        Assert.Equal(0, waits);

        void HandleInputs()
        {
            Queue<Input> inputs = [];
            inbox.Take(inputs, TimeSpan.Zero);
            foreach (var input in inputs)
            {
                waits += input.IsAwaited ? 1 : 0;
                input.Handle(default);
            }

            if (received == Messages)
            {
                finished.Set();
            }
        }
    }

    /// <summary>A channel whose next message is always available.</summary>
    private sealed class EagerChannel(int messages) : IFrameChannel
    {
        private int _read;

        public int Read => Volatile.Read(ref _read);

        public Action? AfterEach { get; init; }

        public PeerIdentity Remote { get; } = new("n2", Guid.NewGuid());

        public string? CloseReason => null;

        public bool TrySend(ReadOnlyMemory<byte> frame) => true;

        public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync([System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken cancellationToken)
        {
            await Task.CompletedTask;
            var frame = CoreCodec.Encode(new SessionMessage.Query("why", "orders", 1));
            for (var message = 0; message < messages; message++)
            {
                Interlocked.Increment(ref _read);
                yield return frame;
                AfterEach?.Invoke();
            }
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
