using System.IO.Pipelines;
using System.Net;
using Failover.Transport;

namespace Failover.Fuzzing.Targets;

/// <summary>
/// Fuzzes what both ends of a connection read before the peer is identified: preambles, responses and the frames after them.
/// </summary>
internal sealed class HandshakeTarget : FuzzTarget
{
    private static readonly FrameLimits Limits = new(MaxFrameBytes: 4_096, MaxQueuedFrames: 8, MaxQueuedBytes: 65_536);

    private static readonly ClusterPortOptions Options = new()
    {
        ClusterId = "failover",
        Self = "n1",
        Process = StateBuilder.ProcessOf("n1"),
        Voters = new(new(new[] { "n1", "n2", "n3" }.ToDictionary(name => name, EndPoint (_) => new IPEndPoint(IPAddress.Loopback, 1)))),
    };

    private readonly IReadOnlyList<byte[]>[] _samples =
    [
        WireSamples.Requests(Options with { Self = "n2" }, "n1"),
        WireSamples.Responses(Options with { Self = "n2" }, "n1"),
        [.. Corpus.Session.Select(frame => (byte[])[.. BitConverter.GetBytes(frame.Length), .. frame])],
    ];

    public override string Name => "handshake";

    public override int Share => 595;

    public override async ValueTask<bool> TryAsync(Random random)
    {
        var kind = random.Next(_samples.Length);
        var input = PipeReader.Create(new MemoryStream(Mutated(random, _samples[kind])));
        try
        {
            switch (kind)
            {
                case 0:
                    var request = await HandshakeReader.ReadRequestAsync(input, ProtocolVersions.Current, CancellationToken.None);
                    var code = HandshakeRules.Judge(request, Options, Options.Voters.Value);
                    Assert.NotEmpty(HandshakeRules.Explain(code, request, Options, Options.Voters.Value));
                    break;
                case 1:
                    var response = await HandshakeReader.ReadResponseAsync(input, ProtocolVersions.Current, CancellationToken.None);
                    Assert.NotEmpty(HandshakeRules.Explain(response, "n2", Options));
                    break;
                default:
                    while (await FrameWire.ReadAsync(input, Limits.MaxFrameBytes, CancellationToken.None) is { } frame)
                    {
                        Assert.InRange(frame.Length, 1, Limits.MaxFrameBytes);
                    }

                    break;
            }

            return true;
        }
        catch (Exception error) when (error is IOException or InvalidDataException)
        {
            return false;
        }
    }
}
