using System.Buffers;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Failover.Shared;

namespace Failover;

/// <summary>Identifies one election of a group. A group's leader service gets it in its constructor. Immutable.</summary>
public sealed record ElectionKey
{
    /// <summary>The maximum length of a key, in UTF-16 code units.</summary>
    public const int MaxKeyLength = 1_024;

    /// <summary>Leaves room for a hashed key in the election's name.</summary>
    private const int MaxGroupLength = 32;

    /// <summary>Describes an election of a group. This does not create it in a cluster.</summary>
    /// <param name="group">The group's name: 1 to 32 letters, digits, <c>-</c>, <c>_</c> or <c>.</c>. Its case is ignored.</param>
    /// <param name="key">Any text of 1 to <see cref="MaxKeyLength"/> characters. Keys are compared ordinally, so case matters.</param>
    /// <exception cref="ArgumentException">The group's name or the key is invalid.</exception>
    public ElectionKey(string group, string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        (Group, Key) = (NormalizeGroup(group), key);
        Election = $"{Group}{NameSyntax.GroupSeparator}{Encode(key, NameSyntax.MaxLength - Group.Length - 1)}";
    }

    /// <summary>The name of the group, in lower case.</summary>
    public string Group { get; }

    /// <summary>The key, exactly as the application passed it.</summary>
    public string Key { get; }

    /// <summary>The name of the election, for example <c>tenant~acme</c>. It is the same in every process and every release.</summary>
    /// <remarks>
    /// The name is the group, <c>~</c> and the key. Each byte of the key's UTF-8 encoding other than <c>a-z</c>, <c>0-9</c>, <c>-</c> and
    /// <c>.</c> is written as <c>_</c> and two hexadecimal digits. If the name would exceed 100 characters, or the key consists of dots,
    /// the key is written as <c>__</c> and the SHA-256 hash of its UTF-8 encoding.
    /// </remarks>
    public string Election { get; }

    /// <summary>Returns <see cref="Election"/>.</summary>
    public override string ToString() => Election;

    /// <summary>Members that spell a group differently must still compete for the same elections.</summary>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    internal static string NormalizeGroup(string group)
    {
        ArgumentNullException.ThrowIfNull(group);
        return group.Length <= MaxGroupLength && NameSyntax.IsValid(group)
            ? group.ToLowerInvariant()
            : throw new ArgumentException(
                $"'{group}' is not a valid name for an election group. Use 1 to {MaxGroupLength} letters, digits, '-', '_' or '.'.",
                nameof(group));
    }

    /// <summary>The result has no upper-case letters, because election names are case-insensitive and keys are not.</summary>
    private static string Encode(string key, int maxLength)
    {
        if (key.Length is 0 or > MaxKeyLength)
        {
            throw new ArgumentException($"A key must have 1 to {MaxKeyLength} characters, but this one has {key.Length}.", nameof(key));
        }

        // Replacing an unpaired surrogate, as encoders do by default, would give different keys the same bytes.
        Span<byte> bytes = new byte[Encoding.UTF8.GetMaxByteCount(key.Length)];
        if (Utf8.FromUtf16(key, bytes, out var read, out var written, replaceInvalidSequences: false) != OperationStatus.Done)
        {
            throw new ArgumentException(
                $"A key must be valid Unicode text, but this one has an unpaired surrogate at index {read}.", nameof(key));
        }

        var name = new StringBuilder();
        foreach (var value in bytes[..written])
        {
            if ((char)value is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '.')
            {
                name.Append((char)value);
            }
            else
            {
                name.Append(CultureInfo.InvariantCulture, $"_{value:x2}");
            }
        }

        var escaped = name.ToString();
        return escaped.Length <= maxLength && NameSyntax.IsValid(escaped)
            ? escaped
            : $"__{Convert.ToHexStringLower(SHA256.HashData(bytes[..written]))}";
    }
}
