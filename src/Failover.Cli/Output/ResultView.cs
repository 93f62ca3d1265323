namespace Failover.Cli.Output;

/// <summary>Prints the result of a command that succeeded.</summary>
internal static class ResultView
{
    public static void Print(Printer printer, OperatorResult result)
    {
        if (printer.IsJson)
        {
            printer.Json(result, FailoverJson.Default.OperatorResult);
            return;
        }

        printer.Line(Verdict(result.IsDryRun), Sentence(result.Message));
    }

    public static Piece Verdict(bool isDryRun) => isDryRun ? Piece.Warning("Would be done: ") : Piece.Good("Done: ");

    /// <summary>Rewords a result's message, without the dry-run prefix, which the verdict replaces.</summary>
    public static string Sentence(string message) => $"{DisplayText.WithKeys(ResultText.WithoutDryRun(message)).TrimEnd('.')}.";
}
