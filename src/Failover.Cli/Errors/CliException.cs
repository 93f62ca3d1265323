namespace Failover.Cli.Errors;

/// <summary>An error that ends a command, with its message and exit code.</summary>
internal sealed class CliException(int exitCode, string message, Exception? inner = null) : Exception(message, inner)
{
    public int ExitCode { get; } = exitCode;

    /// <summary>The outcome that the server returned, or the closest equivalent.</summary>
    public OperatorOutcome? Outcome { get; init; }

    /// <summary>The invalid field, or null.</summary>
    public string? Field { get; init; }

    /// <summary>The command's idempotency key, or null if nothing was sent.</summary>
    public string? Key { get; init; }

    /// <summary>The affected election, or null.</summary>
    public string? Election { get; init; }

    /// <summary>The term in the server's response, or 0.</summary>
    public long Term { get; init; }

    /// <summary>The promotion request in the server's response, or 0.</summary>
    public long Request { get; init; }

    /// <summary>Whether a member responded with more than could be read, so that the failure is unrelated to permissions.</summary>
    public bool IsResponseTooLarge { get; init; }

    /// <summary>Suggested next steps: sentences and command lines.</summary>
    public IReadOnlyList<string> Next { get; init; } = [];

    /// <summary>Returns a copy with different next steps.</summary>
    public CliException WithNext(IReadOnlyList<string> next) => new(ExitCode, Message, InnerException)
    {
        Outcome = Outcome,
        Field = Field,
        Key = Key,
        Election = Election,
        Term = Term,
        Request = Request,
        IsResponseTooLarge = IsResponseTooLarge,
        Next = next,
    };

    public static CliException Usage(string message, params string[] next) => new(Errors.ExitCode.Usage, message) { Next = next };
}
