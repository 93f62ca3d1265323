using System.Buffers.Binary;

namespace Failover.Raft;

/// <summary>
/// Encodes the frames of a Raft channel: kind, request number and payload. A long request is split into individually acknowledged pieces,
/// so that it does not block heartbeats.
/// </summary>
internal static class RaftFrame
{
    /// <summary>The maximum length of a piece in bytes.</summary>
    public const int PieceLength = 256 * 1024;

    private const int HeaderLength = 1 + sizeof(long);
    private const int ResponseLength = HeaderLength + sizeof(long) + 1 + sizeof(long);

    public enum Kind : byte
    {
        /// <summary>More pieces of the request follow.</summary>
        Piece = 1,

        /// <summary>The last or only piece of a request.</summary>
        Request = 2,

        Response = 3,
    }

    public static byte[] EncodeRequest(Kind kind, long number, ReadOnlySpan<byte> piece)
    {
        var frame = new byte[HeaderLength + piece.Length];
        WriteHeader(frame, kind, number);
        piece.CopyTo(frame.AsSpan(HeaderLength));
        return frame;
    }

    public static byte[] EncodeResponse(long number, RaftResponse response)
    {
        var frame = new byte[ResponseLength];
        WriteHeader(frame, Kind.Response, number);
        BinaryPrimitives.WriteInt64LittleEndian(frame.AsSpan(HeaderLength), response.RaftTerm);
        frame[HeaderLength + sizeof(long)] = (byte)response.Verdict;
        BinaryPrimitives.WriteInt64LittleEndian(frame.AsSpan(HeaderLength + sizeof(long) + 1), response.LastIndex);
        return frame;
    }

    /// <exception cref="InvalidDataException">The frame is too short.</exception>
    public static (Kind Kind, long Number, ReadOnlyMemory<byte> Content) Read(ReadOnlyMemory<byte> frame) => frame.Length >= HeaderLength
        ? ((Kind)frame.Span[0], BinaryPrimitives.ReadInt64LittleEndian(frame.Span[1..]), frame[HeaderLength..])
        : throw new InvalidDataException($"a Raft frame of {frame.Length} bytes is too short");

    /// <exception cref="InvalidDataException">The frame is not a response.</exception>
    public static (long Number, RaftResponse Response) ReadResponse(ReadOnlyMemory<byte> frame)
    {
        if (frame.Length < ResponseLength || frame.Span[0] != (byte)Kind.Response)
        {
            throw new InvalidDataException("the response to a Raft request is malformed");
        }

        var (_, number, rest) = Read(frame);
        return (number, new RaftResponse(
            BinaryPrimitives.ReadInt64LittleEndian(rest.Span),
            (RaftVerdict)rest.Span[sizeof(long)],
            BinaryPrimitives.ReadInt64LittleEndian(rest.Span[(sizeof(long) + 1)..])));
    }

    private static void WriteHeader(Span<byte> frame, Kind kind, long number)
    {
        frame[0] = (byte)kind;
        BinaryPrimitives.WriteInt64LittleEndian(frame[1..], number);
    }
}
