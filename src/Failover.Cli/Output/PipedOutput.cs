using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Failover.Cli.Output;

/// <summary>
/// Buffers piped standard output and writes it in one piece. A reader such as <c>grep -q</c> exits at the first match, which must not make
/// the command fail halfway.
/// </summary>
internal sealed class PipedOutput(Stream pipe) : StringWriter(CultureInfo.InvariantCulture)
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);
    private bool _hasReader = true;

    public override Encoding Encoding => Utf8;

    /// <summary>Recognizes ERROR_BROKEN_PIPE, ERROR_NO_DATA and ERROR_PIPE_NOT_CONNECTED on Windows, and EPIPE elsewhere.</summary>
    public static bool IsBrokenPipe(int hResult, OSPlatform platform) => platform == OSPlatform.Windows
        ? unchecked((uint)hResult) is 0x8007_006D or 0x8007_00E8 or 0x8007_00E9
        : hResult == 32;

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
            catch (IOException error) when (IsBrokenPipe(error.HResult, OperatingSystem.IsWindows() ? OSPlatform.Windows : default))
            {
                _hasReader = false;
            }
        }

        text.Clear();
        return _hasReader;
    }
}
