using System.Text;
using System.Text.RegularExpressions;
using Failover.Serialization;

namespace Failover.Fuzzing.Targets;

/// <summary>
/// Fuzzes session messages from the frame to the log, on a coordinator and a member. Every entry that the coordinator produces must
/// survive encoding, decoding and applying, because otherwise it would crash every member.
/// </summary>
internal sealed partial class SessionTarget : FuzzTarget
{
    /// <summary>The sending member in the harnesses' cluster.</summary>
    private const string Sender = "a";

    /// <summary>The same limit as the cluster port.</summary>
    private const int MaxFrameBytes = 1024 * 1024;

    private readonly byte[][] _recorded = [.. Corpus.Session.Select(Translate)];
    private CoordinatorHarness _coordinator = null!;
    private MemberHarness _member = null!;
    private int _now;

    public override string Name => "session";

    public override int Share => 250;

    public override ValueTask BeginAsync(Random random)
    {
        var policy = random.Next(2) == 0 ? PromotionPolicy.Automatic : StateBuilder.Approved();
        _coordinator = CoordinatorHarness.Settled(StateBuilder.LedByA(policy));
        _member = MemberHarness.Leading();
        _now = 0;
        return ValueTask.CompletedTask;
    }

    public override ValueTask<bool> TryAsync(Random random)
    {
        SessionMessage message;
        try
        {
            message = CoreCodec.DecodeMessage(Mutated(random, _recorded));
        }
        catch (InvalidDataException)
        {
            return ValueTask.FromResult(false);
        }

        // The driver closes the channel of a member whose hello names a different member.
        if (message is not SessionMessage.Hello hello || (hello.Session.Id.Member == Sender && hello.Session.Process == StateBuilder.ProcessOf(Sender)))
        {
            _coordinator.Receive(Sender, message);
            CommitAll();
        }

        _member.Receive(message);
        foreach (var sent in _member.Sent<SessionMessage>())
        {
            CheckFrame(sent);
        }

        _member.Clear();
        if (random.Next(4) == 0)
        {
            _now += random.Next(400);
            _coordinator.At(_now).CompleteReadIndexRounds();
            _coordinator.Coordinator.Tick(_coordinator.Now);
            CommitAll();
            _member.At(_now).Session.Tick(_member.Now);
        }

        return ValueTask.FromResult(true);
    }

    /// <summary>The resulting state must fit into a snapshot.</summary>
    public override ValueTask EndAsync()
    {
        CoreCodec.DecodeState(CoreCodec.Encode(_coordinator.Log.State));
        return ValueTask.CompletedTask;
    }

    private void CommitAll()
    {
        while (_coordinator.Outputs().OfType<CoordinatorOutput.Propose>().FirstOrDefault() is { } next)
        {
            CoreCodec.DecodeEntry(CoreCodec.Encode(new LogEntry("c", StateBuilder.At, next.Commands)));
            _coordinator.Commit();
        }

        foreach (var send in _coordinator.Outputs().OfType<CoordinatorOutput.Send>())
        {
            CheckFrame(send.Message);
        }

        _coordinator.Clear();
    }

    private static void CheckFrame(SessionMessage message) => Assert.InRange(CoreCodec.Encode(message).Length, 1, MaxFrameBytes);

    /// <summary>Maps the recorded names (n1, n2, n3 and the election orders) to those of the harnesses (a, b, c and e).</summary>
    private static byte[] Translate(byte[] recorded)
    {
        var text = Encoding.UTF8.GetString(recorded);
        text = text.Contains("\"hello\"", StringComparison.Ordinal) ? MemberName().Replace(text, $"\"{Sender}\"") : MemberName().Replace(text, name => $"\"{(char)('a' + name.Value[2] - '1')}\"");
        text = Process().Replace(text, $"$1{StateBuilder.ProcessOf(Sender)}");
        return Encoding.UTF8.GetBytes(text.Replace("\"orders\"", "\"e\"", StringComparison.Ordinal));
    }

    [GeneratedRegex("\"n[123]\"")]
    private static partial Regex MemberName();

    [GeneratedRegex("(\"process\":\")[0-9a-f-]{36}")]
    private static partial Regex Process();
}
