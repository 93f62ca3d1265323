using System.Globalization;
using System.Text;

namespace Failover.Cli.Output;

/// <summary>
/// Buffers piped standard output and writes it in one piece. A reader such as <c>grep -q</c> exits at the first match, which must not make
/// the command fail halfway.
/// </summary>
internal sealed class PipedOutput(Stream pipe) : StringWriter(CultureInfo.InvariantCulture)
{
    /// <summary>EPIPE.</summary>
    private const int BrokenPipe = 32;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);
    private bool _hasReader = true;

    public override Encoding Encoding => Utf8;

    /// <summary>Writes the buffered output. Once the reader has closed the pipe, discards the output and returns false.</summary>
    public bool TryFlush()
    {
        var text = GetStringBuilder();
        if (_hasReader && text.Length > 0)
        {
            try
            {
                pipe.Write(Utf8.GetBytes(text.ToString()));
            }
            catch (IOException error) when (error.HResult == BrokenPipe)
            {
                _hasReader = false;
            }
        }

        text.Clear();
        return _hasReader;
    }
}
