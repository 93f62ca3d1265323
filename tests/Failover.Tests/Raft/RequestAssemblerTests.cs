using System.Buffers.Binary;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

public sealed class RequestAssemblerTests
{
    private const int Piece = RaftFrame.PieceLength;
    private const int LengthOffset = RaftRequest.InstallHeaderLength + 24;

    private readonly RequestAssembler _assembler = new();

    [Fact]
    public void Receiving_a_snapshot_allocates_one_copy()
    {
        var sent = InstallOf(20 * Piece);

        var before = GC.GetAllocatedBytesForCurrentThread();
        var received = Receive(1, sent);
        var isValid = IsValid(received);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.True(isValid);
        Assert.True(received.Span.SequenceEqual(sent));
        Assert.InRange(allocated, 0, sent.Length + Piece);
    }

    [Fact]
    public void A_long_append_replaces_an_abandoned_snapshot()
    {
        _assembler.Add(1, InstallOf(2 * Piece).AsSpan(0, Piece));
        var sent = new RaftRequest.Append(1, 0, 0, 0, [new SentEntry(1, RandomBytes(3 * Piece))]).Encode();

        Assert.True(Receive(2, sent).Span.SequenceEqual(sent));
    }

    [Fact]
    public void A_short_request_may_arrive_between_two_pieces()
    {
        var sent = InstallOf(Piece);
        _assembler.Add(1, sent.AsSpan(0, Piece));

        Assert.Equal(RaftRequest.Ping, RaftRequest.Decode(Receive(2, RaftRequest.Ping.Encode())));
        Assert.True(IsValid(_assembler.Complete(1, sent.AsMemory(Piece))));
    }

    [Theory]
    [InlineData(-100)]
    [InlineData(0)]
    [InlineData(3 * Piece)]
    [InlineData(long.MaxValue)]
    public void A_snapshot_with_a_corrupt_length_arrives_unchanged_and_is_invalid(long length)
    {
        var sent = InstallOf(2 * Piece);
        BinaryPrimitives.WriteInt64LittleEndian(sent.AsSpan(LengthOffset), length);

        var received = Receive(1, sent);

        Assert.True(received.Span.SequenceEqual(sent));
        Assert.False(IsValid(received));
    }

    [Fact]
    public void A_snapshot_above_the_limit_is_rejected_at_its_first_piece()
    {
        var sent = InstallOf(0);
        BinaryPrimitives.WriteInt64LittleEndian(sent.AsSpan(LengthOffset), RequestAssembler.MaxBytes);

        Assert.Throws<InvalidDataException>(() => _assembler.Add(1, sent));
    }

    private static bool IsValid(ReadOnlyMemory<byte> message) =>
        RaftRequest.Decode(message) is RaftRequest.Install install && SnapshotFormat.TryDecode(install.Snapshot, out _, out _);

    private static byte[] InstallOf(int length) =>
        new RaftRequest.Install(1, SnapshotFormat.Encode(new LogPosition(7, 1), RandomBytes(length))).Encode();

    private static byte[] RandomBytes(int length)
    {
        var bytes = new byte[length];
        new Random(1).NextBytes(bytes);
        return bytes;
    }

    private ReadOnlyMemory<byte> Receive(long number, ReadOnlyMemory<byte> message)
    {
        for (; message.Length > Piece; message = message[Piece..])
        {
            _assembler.Add(number, message.Span[..Piece]);
        }

        return _assembler.Complete(number, message);
    }
}
