using System.Text;

namespace Failover.Administration;

/// <summary>Reads lines as <see cref="TextReader.ReadLine"/> does, but in bounded memory: a longer line is returned in parts.</summary>
internal sealed class LineReader(TextReader reader, int maxLength)
{
    private readonly char[] _buffer = new char[4_096];
    private readonly StringBuilder _line = new();
    private ReadOnlyMemory<char> _unread;
    private bool _followsCarriageReturn;

    /// <summary>Whether the last result was cut at the maximum length, so that the next one continues its line.</summary>
    public bool IsPartial { get; private set; }

    /// <summary>Returns the next line without its line break, or null at the end.</summary>
    public async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        _line.Clear();
        IsPartial = false;
        do
        {
            if (_unread.IsEmpty)
            {
                _unread = _buffer.AsMemory(0, await reader.ReadAsync(_buffer, cancellationToken).ConfigureAwait(false));
                if (_unread.IsEmpty)
                {
                    return _line.Length > 0 ? _line.ToString() : null;
                }
            }
        }
        while (!TryCompleteLine());

        return _line.ToString();
    }

    private bool TryCompleteLine()
    {
        if (_followsCarriageReturn && _unread.Span[0] == '\n')
        {
            _unread = _unread[1..];
        }

        _followsCarriageReturn = false;
        var lineBreak = _unread.Span.IndexOfAny('\r', '\n');
        var length = Math.Min(lineBreak < 0 ? _unread.Length : lineBreak, maxLength - _line.Length);
        _line.Append(_unread[..length]);
        _unread = _unread[length..];
        if (length == lineBreak)
        {
            _followsCarriageReturn = _unread.Span[0] == '\r';
            _unread = _unread[1..];
            return true;
        }

        IsPartial = !_unread.IsEmpty;
        return IsPartial;
    }
}
