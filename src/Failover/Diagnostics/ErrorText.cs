using Failover.Shared;

namespace Failover.Diagnostics;

/// <summary>Describes an application's exception for the replicated state, where viewers, the audit trail and alerts read it.</summary>
internal static class ErrorText
{
    /// <summary>Leaves room for the innermost message in a status warning and in an alert, which both show only the beginning.</summary>
    private const int MaxOuterLength = 200;

    private const int MaxInnerLength = 600;

    /// <summary>Returns the type and message of the exception and of its innermost exception, which usually names the cause.</summary>
    public static string Of(Exception error)
    {
        // GetBaseException would stop at an AggregateException with several inner exceptions.
        var innermost = error;
        while (innermost.InnerException is { } inner)
        {
            innermost = inner;
        }

        // An alert masks more, up to the next semicolon. This one keeps a match in the outer message from hiding the inner message.
        return innermost == error
            ? Describe(error, CommandLimits.Reason)
            : $"{Describe(error, MaxOuterLength).TrimEnd('.')}; caused by {Describe(innermost, MaxInnerLength)}";
    }

    /// <summary>Masks first, because truncation could remove the character by which a credential is recognized.</summary>
    private static string Describe(Exception error, int maxLength) =>
        $"{error.GetType().Name}: {PlainText.Shorten(SecretMask.Apply(ReadMessage(error)), maxLength)}";

    private static string ReadMessage(Exception error)
    {
        try
        {
            return error.Message;
        }
#pragma warning disable CA1031 // The application's exception type may override Message, and the failure must still be reported.
        catch (Exception)
#pragma warning restore CA1031
        {
            return "The exception's message could not be read.";
        }
    }
}
