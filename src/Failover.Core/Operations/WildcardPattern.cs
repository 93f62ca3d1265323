using Failover.Shared;

namespace Failover.Operations;

/// <summary>Matches names against a pattern with <c>*</c> and <c>?</c>, in one step per character of the name. Immutable.</summary>
/// <remarks>
/// This is the shift-and algorithm (Baeza-Yates and Gonnet, 1992). Bit n of a state is set if the name so far matches the first n
/// characters of the pattern, not counting <c>*</c>. A pattern that does not fit the state is longer than any name, and matches nothing.
/// </remarks>
internal sealed class WildcardPattern
{
    private const int AsciiCount = 128;
    private const int CaseBit = 0x20;

    private readonly UInt128[] _literals = new UInt128[AsciiCount];
    private readonly UInt128 _questionMarks;
    private readonly UInt128 _stars;
    private readonly UInt128 _end;

    public WildcardPattern(string pattern)
    {
        Text = pattern;
        var position = UInt128.One;
        foreach (var character in pattern)
        {
            if (character == '*')
            {
                _stars |= position;
                continue;
            }

            position <<= 1;
            if (character == '?')
            {
                _questionMarks |= position;
            }
            else if (char.IsAscii(character))
            {
                _literals[character] |= position;
            }
        }

        _end = position;
    }

    public string Text { get; }

    /// <summary>Whether the name matches. Case is ignored, except in the key of a group's election.</summary>
    public bool Matches(string name)
    {
        var state = UInt128.One;
        var isInKey = false;
        foreach (var character in name)
        {
            var accepting = char.IsAscii(character) ? _questionMarks | _literals[character] : _questionMarks;
            if (!isInKey && char.IsAsciiLetter(character))
            {
                accepting |= _literals[character ^ CaseBit];
            }

            state = ((state << 1) & accepting) | (state & _stars);
            if (state == UInt128.Zero)
            {
                return false;
            }

            isInKey |= character == NameSyntax.GroupSeparator;
        }

        return (state & _end) != UInt128.Zero;
    }
}
