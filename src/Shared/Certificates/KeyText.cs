using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Failover.Shared;

/// <summary>Recognizes the content of a key or certificate file that is given instead of its path, so that no message repeats it.</summary>
internal static partial class KeyText
{
    /// <summary>The error for such a value. It is written to follow the name of the setting or option.</summary>
    public const string Problem = "must be the path of a file, not its content. Save the PEM text in a file, and specify that file's path.";

    /// <summary>Whether a value contains PEM, or the base64 form of PEM, DER or PKCS #12.</summary>
    public static bool IsIn(string? value) => value is not null && Marker().IsMatch(value.ReplaceLineEndings(""));

    /// <summary>Returns the value for a message, or an ellipsis if it may contain a key.</summary>
    [return: NotNullIfNotNull(nameof(value))]
    public static string? Hide(string? value) => IsIn(value) ? "…" : value;

    /// <summary>Matches a PEM header, its three possible alignments in base64, and the base64 form of a key's ASN.1 sequence.</summary>
    [GeneratedRegex(@"-----BEGIN|LS0tLS1CRUdJT|0tLS0tQkVHSU|tLS0tLUJFR0lO|\bM(I[AG-I].{3}|[C-H].CAQ)[A-Za-z0-9+/]{56}")]
    private static partial Regex Marker();
}
