using System.Diagnostics.CodeAnalysis;
using Failover.Shared;

namespace Failover.Diagnostics;

/// <summary>Prepares texts and exceptions from the application or the replicated log for a logger, which may write to a terminal.</summary>
internal static class LogText
{
    /// <summary>Rewording tries every template, and thousands of leaderships may end for the same reason.</summary>
    private static volatile PreparedText Last = new("", "");

    /// <summary>Rewords a recorded text, and escapes control characters.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Of(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var prepared = Last;
        if (prepared.Original != text)
        {
            Last = prepared = new PreparedText(text, Escape(DisplayText.Of(text)));
        }

        return prepared.Text;
    }

    /// <summary>
    /// Returns the exception itself, which structured sinks need, unless its text has control characters other than tabs and line breaks.
    /// </summary>
    public static Exception Of(Exception error)
    {
        string text;
        try
        {
            text = error.ToString();
        }
#pragma warning disable CA1031 // The application's exception type may override Message or ToString.
        catch (Exception)
#pragma warning restore CA1031
        {
            var unreadable = $"{error.GetType()}: The exception's text could not be read.";
            return new EscapedException(unreadable, unreadable);
        }

        if (Lines(text).All(line => PlainText.IsPlain(line.Replace('\t', ' '))))
        {
            return error;
        }

        var message = Escape(error.Message);
        text = error.Message.Length == 0 ? text : text.Replace(error.Message, message, StringComparison.Ordinal);
        return new EscapedException(message, string.Join(Environment.NewLine, Lines(text).Select(Escape)));
    }

    private static string Escape(string text) => PlainText.IsPlain(text) ? text : SafeText.Of(text);

    private static string[] Lines(string text) => text.Split(["\r\n", "\n"], StringSplitOptions.None);

    private sealed record PreparedText(string Original, string Text);

    /// <summary>Stands in for an exception in the log, with its type, inner exceptions and stack trace as text. Never thrown.</summary>
    private sealed class EscapedException(string message, string text) : Exception(message)
    {
        public override string ToString() => text;
    }
}
