using System.Security.Cryptography;
using System.Text;

namespace Failover.Shared;

/// <summary>A file that may hold PEM, in whatever encoding an editor or a shell has left it.</summary>
internal sealed class PemFile
{
    private const string Begin = "-----BEGIN ";

    private PemFile(byte[] content)
    {
        Content = content;

        // Files that were joined have a byte-order mark, or the end of the last line, right before a block, which then would not count.
        Text = Decode(content).Replace('\uFEFF', '\n').Replace(Begin, $"\n{Begin}", StringComparison.Ordinal);
        for (var rest = Text; PemEncoding.TryFind(rest, out var fields); rest = rest[fields.Location.End..])
        {
            Blocks.Add((rest[fields.Label], rest[fields.Location]));
        }
    }

    /// <summary>The bytes as they are.</summary>
    public byte[] Content { get; }

    /// <summary>The file as text.</summary>
    public string Text { get; }

    /// <summary>What it holds: for each block its label, such as <c>CERTIFICATE</c>, and the block.</summary>
    public List<(string Label, string Text)> Blocks { get; } = [];

    /// <summary>Whether the file is text with blocks; else it may be in another form.</summary>
    public bool IsPem => Text.Contains(Begin, StringComparison.Ordinal);

    /// <exception cref="CertificateFileException">The file cannot be read.</exception>
    public static PemFile Read(string path, CertificatePart part)
    {
        if (string.IsNullOrWhiteSpace(path))
        {
            throw new CertificateFileException(part, "must be the path of a file.");
        }

        if (Directory.Exists(path))
        {
            throw new CertificateFileException(
                part, "is a directory, not a file. Docker creates a directory if the source of a bind mount does not exist.");
        }

        try
        {
            var content = File.ReadAllBytes(path);
            return content.Length > 0 ? new PemFile(content) : throw new CertificateFileException(part, "the file is empty.");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new CertificateFileException(part, error.Message, error);
        }
    }

    /// <summary>Windows' own tools write UTF-16, with a byte-order mark or without one.</summary>
    private static string Decode(byte[] content)
    {
        var usual = content switch
        {
            [0, not 0, ..] => Encoding.BigEndianUnicode,
            [not 0, 0, ..] => Encoding.Unicode,
            _ => Encoding.UTF8,
        };
        using var reader = new StreamReader(new MemoryStream(content), usual, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }
}
