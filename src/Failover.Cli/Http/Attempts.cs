namespace Failover.Cli.Http;

/// <summary>Collects the failed attempts of one request, to decide whether to retry and what to report.</summary>
internal sealed class Attempts
{
    /// <summary>A crashing member closes a connection once. A port that keeps doing so is the wrong one.</summary>
    private const int MaxAttemptsWithoutHttp = 3;

    private readonly Dictionary<ServerAddress, Attempt> _failures = [];
    private readonly Dictionary<ServerAddress, Attempt> _uncertain = [];
    private readonly Dictionary<ServerAddress, int> _withoutHttp = [];

    /// <summary>Whether the request is a dry run, which has no effect even if its response is lost.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>Whether a member may have executed the request without confirming it.</summary>
    public bool MayHaveExecuted => _uncertain.Count > 0;

    /// <summary>Whether a server was reached in this round, so that another round may succeed.</summary>
    public bool WasReached { get; private set; }

    /// <summary>Whether a member responded that it cannot process the request now.</summary>
    public bool IsUnavailable => _failures.Values.Any(attempt => attempt.IsUnavailable);

    /// <summary>Whether all responses came from something other than a member, such as a proxy.</summary>
    public bool HasOnlyForeignResponses =>
        _failures.Values.Any(attempt => attempt.IsForeign) && _failures.Values.All(attempt => attempt.IsForeign || !attempt.WasReached);

    /// <summary>The servers whose attempts failed.</summary>
    public IReadOnlyCollection<ServerAddress> Servers => _failures.Keys;

    public void BeginRound() => WasReached = false;

    public void Failed(Attempt attempt)
    {
        var withoutHttp = _withoutHttp[attempt.Server] = attempt.IsWithoutHttp ? _withoutHttp.GetValueOrDefault(attempt.Server) + 1 : 0;
        WasReached |= attempt.WasReached && withoutHttp < MaxAttemptsWithoutHttp;
        if (attempt.MayHaveExecuted && !IsDryRun)
        {
            _uncertain.TryAdd(attempt.Server, attempt);
        }

        // An attempt that the timeout cancelled is less informative than the one before it.
        if (!attempt.IsTimedOut || !_failures.ContainsKey(attempt.Server))
        {
            _failures[attempt.Server] = attempt;
        }
    }

    /// <summary>Returns why the attempt at that server failed, or null if there was none.</summary>
    public string? FindReason(ServerAddress server) => _failures.GetValueOrDefault(server)?.Why;

    /// <summary>Returns the last failure at each server.</summary>
    public IReadOnlyList<string> Describe() => Describe(_failures);

    /// <summary>Returns only the attempts with an unknown outcome. A rejection of one attempt proves nothing about the others.</summary>
    public IReadOnlyList<string> DescribeUncertain() => Describe(_uncertain);

    private static string[] Describe(Dictionary<ServerAddress, Attempt> attempts) =>
        [.. attempts.Values.Select(attempt => $"{attempt.Server}: {attempt.Why}")];
}
