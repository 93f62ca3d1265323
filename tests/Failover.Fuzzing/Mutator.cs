using System.Buffers.Binary;
using System.Text;

namespace Failover.Fuzzing;

/// <summary>Randomly mutates the bytes, lengths and JSON values of an input.</summary>
internal static class Mutator
{
    private const int MaxChanges = 4;

    private static readonly string[] Words =
    [
        "null", "true", "-1", "0", "1", "0.5", "2147483647", "2147483648", "9223372036854775807", "-9223372036854775808", "1e999", "1e-999", "\"\"",
        "\"\\ud800\"", "\"\\u0000\"", "\"\\u202e\"", "\"\\r\\n\"", "\"<script>alert(1)</script>\"", "\"1e999\"", "[]", "{}", "[null]", "[[[[[[[[[[]]]]]]]]]]", "\"2026-13-45T99:00:00Z\"",
        $"\"{new string('a', 3_000)}\"", $"\"{new string('\u00e4', 3_000)}\"",
    ];

    private static readonly long[] Numbers = [0, -1, 1, int.MaxValue, int.MinValue, long.MaxValue, long.MinValue, 1 << 20, 1 << 30];

    /// <summary>Returns a copy that is usually mutated, and may contain parts of <paramref name="other"/>.</summary>
    public static byte[] Mutate(Random random, ReadOnlySpan<byte> original, ReadOnlySpan<byte> other)
    {
        var bytes = original.ToArray();
        for (var changes = random.Next(MaxChanges); changes > 0 && bytes.Length > 0; changes--)
        {
            bytes = Change(random, bytes, other);
        }

        return bytes;
    }

    private static byte[] Change(Random random, byte[] bytes, ReadOnlySpan<byte> other)
    {
        var at = random.Next(bytes.Length);
        var end = Math.Min(bytes.Length, at + 1 + random.Next(16));
        switch (random.Next(8))
        {
            case 0:
                bytes[at] ^= (byte)(1 << random.Next(8));
                return bytes;
            case 1:
                bytes[at] = (byte)random.Next(256);
                return bytes;
            case 2:
                return [.. bytes[..at], .. bytes[end..]];
            case 3:
                return [.. bytes[..end], .. bytes[at..]];
            case 4:
                return bytes[..at];
            case 5:
                WriteNumber(random, bytes.AsSpan(at));
                return bytes;
            case 6 when other.Length > 0:
                return [.. bytes[..at], .. other[random.Next(other.Length)..]];
            default:
                return ReplaceWord(random, bytes, at);
        }
    }

    private static void WriteNumber(Random random, Span<byte> place)
    {
        var number = Numbers[random.Next(Numbers.Length)];
        if (place.Length >= sizeof(long) && random.Next(2) == 0)
        {
            BinaryPrimitives.WriteInt64LittleEndian(place, number);
        }
        else if (place.Length >= sizeof(int))
        {
            BinaryPrimitives.WriteInt32LittleEndian(place, (int)number);
        }
    }

    /// <summary>Replaces the value after the next colon.</summary>
    private static byte[] ReplaceWord(Random random, byte[] bytes, int at)
    {
        var colon = Array.IndexOf(bytes, (byte)':', at);
        if (colon < 0)
        {
            return bytes;
        }

        var length = bytes.AsSpan(colon + 1).IndexOfAny(",}]"u8);
        return length < 0 ? bytes : [.. bytes[..(colon + 1)], .. Encoding.UTF8.GetBytes(Words[random.Next(Words.Length)]), .. bytes[(colon + 1 + length)..]];
    }
}
