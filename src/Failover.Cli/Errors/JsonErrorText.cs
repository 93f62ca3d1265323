using System.Text.Json;

namespace Failover.Cli.Errors;

/// <summary>Describes a mistake in a JSON file that may contain secrets.</summary>
internal static class JsonErrorText
{
    /// <summary>
    /// Returns only the position, because the parser's message can quote the rest of the file. It counts from one, as an editor does.
    /// </summary>
    public static string Of(JsonException error) =>
        $"Invalid JSON at line {error.LineNumber + 1}, position {error.BytePositionInLine + 1}.";
}
