using System.Security.Cryptography;
using System.Text;

namespace Failover.Shared;

/// <summary>A file that may contain PEM, in any text encoding that editors and shells commonly write.</summary>
internal sealed class PemFile
{
    private const string Begin = "-----BEGIN ";

    private PemFile(byte[] content)
    {
        Content = content;

        // In concatenated files, a byte-order mark or an unterminated line may directly precede a block, which the parser would then skip.
        Text = Decode(content).Replace('\uFEFF', '\n').Replace(Begin, $"\n{Begin}", StringComparison.Ordinal);
        for (var rest = Text; PemEncoding.TryFind(rest, out var fields); rest = rest[fields.Location.End..])
        {
            Blocks.Add((rest[fields.Label], rest[fields.Location]));
        }
    }

    /// <summary>The raw bytes.</summary>
    public byte[] Content { get; }

    /// <summary>The file as text.</summary>
    public string Text { get; }

    /// <summary>The PEM blocks, each with its label, such as <c>CERTIFICATE</c>.</summary>
    public List<(string Label, string Text)> Blocks { get; } = [];

    /// <summary>Whether the file contains a PEM header. If not, it may be DER or PKCS #12.</summary>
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
            // The system's error repeats the path, so it cannot be the inner exception either.
            throw KeyText.IsIn(path)
                ? new CertificateFileException(part, KeyText.Problem)
                : new CertificateFileException(part, error.Message, error);
        }
    }

    /// <summary>Windows tools write UTF-16, with or without a byte-order mark.</summary>
    private static string Decode(byte[] content)
    {
        var fallback = content switch
        {
            [0, not 0, ..] => Encoding.BigEndianUnicode,
            [not 0, 0, ..] => Encoding.Unicode,
            _ => Encoding.UTF8,
        };
        using var reader = new StreamReader(new MemoryStream(content), fallback, detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }
}
