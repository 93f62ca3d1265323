using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Three operators, who record what they agreed to. Under faults, any outcome of a command is acceptable.</summary>
internal sealed class Operators(Application application, Journal journal)
{
    private readonly Lock _lock = new();
    private readonly List<Consent> _consents = [];
    private int _commands;

    public static IReadOnlyList<string> Names { get; } = ["alice", "bob", "carol"];

    public IReadOnlyList<Consent> Consents
    {
        get
        {
            lock (_lock)
            {
                return [.. _consents];
            }
        }
    }

    /// <summary>Sends a command that approves nothing, and returns whether it succeeded.</summary>
    public Task<bool> SendAsync(Func<OperatorNote, OperatorCommand> create) => ExecuteAsync(create(NextNote(Names[0])));

    public Task<bool> HandOverAsync(ElectionStatus election, string target)
    {
        var note = Agree(Names[0], election, target);
        return ExecuteAsync(new OperatorCommand.HandOverLeadership(election.Name, target, note) { ExpectedTerm = election.Term });
    }

    public Task<bool> PromoteAsync(ElectionStatus election, string candidate) => ExecuteAsync(
        new OperatorCommand.PromoteMember(election.Name, election.Term, candidate, Force: false, Agree(Names[0], election, candidate)));

    /// <summary>Adds the next operator's approval to the open request, for the candidate of the latest approval if there is one.</summary>
    public async Task ApproveAsync(ElectionStatus election)
    {
        if (election.Request is not { Candidate: { } proposed } request
            || Names.Except(request.Approvals.Select(approval => approval.By.Actor)).FirstOrDefault() is not { } actor)
        {
            return;
        }

        var candidate = request.Approvals is [.., var latest] ? latest.Candidate : proposed.Member;
        var note = Agree(actor, election, candidate);
        await ExecuteAsync(new OperatorCommand.Approve(election.Name, request.Number, request.Revision, candidate, Force: false, note));
    }

    /// <summary>Rejects at most one candidate per vacancy, so that another request follows.</summary>
    public async Task<bool> RejectAsync(ElectionStatus election) => election is { Request: { Candidate: not null } request, PassedOver: [] }
        && await SendAsync(note => new OperatorCommand.Reject(election.Name, request.Number, request.Revision, note));

    /// <summary>Does what <c>failover drain --approve</c> does. Returns the report, or null if the command failed.</summary>
    public Task<BalanceReport?> DrainAsync(string actor, string member) =>
        ApprovePlanAsync(actor, $"drain {member}", member, async (operations, note, reviewed) =>
        {
            var command = new OperatorCommand.DrainMember(member, note) { DryRun = reviewed is null, ExpectedPlan = reviewed };
            var result = await operations.DrainAsync(command, approve: true);
            return new PlanResult(result.Handovers, result.Outcome == OperatorOutcome.Done, result.Message);
        });

    /// <summary>Does what <c>failover balance --approve</c> does, for the workloads that need at most this many approvals.</summary>
    public Task<BalanceReport?> BalanceAsync(string actor, int approvals) =>
        ApprovePlanAsync(actor, $"balance {approvals}", null, async (operations, note, reviewed) =>
        {
            var names = Workload.All.Where(workload => workload.Approvals <= approvals).Select(workload => workload.Name);
            var request = new BalanceRequest(note) { Selector = new() { Names = [.. names] }, Approve = true };
            var report = await operations.BalanceAsync(request with { DryRun = reviewed is null, ExpectedPlan = reviewed }, default);
            var problem = report.Moves.FirstOrDefault(move => move.Outcome is not (null or OperatorOutcome.Done))?.Problem;
            return new PlanResult(report, problem is null && report.Remaining == 0, problem ?? "no problem");
        });

    /// <summary>Records a command with <c>--yes</c>, which agrees to whichever successors are proposed. Returns its reason.</summary>
    public string AgreeUnseen(string actor, string? plan)
    {
        var reason = NextNote(actor).Reason!;
        IReadOnlyList<string> members = [.. RandomCluster.Names, .. application.Replaced.Keys];
        Record(new Consent(actor, reason, []) { Plan = plan, Groups = Workload.All.ToDictionary(workload => workload.Name, _ => members) });
        return reason;
    }

    /// <summary>Records that a drain or balance has used up its approvals.</summary>
    public void Complete(string plan)
    {
        foreach (var consent in Consents.Where(consent => consent.Plan == plan && consent.CompletedAt is null))
        {
            Record(consent with { CompletedAt = TimeProvider.System.GetUtcNow() });
        }
    }

    /// <summary>Previews a plan, and then approves it. <paramref name="send"/> gets the reviewed digest, or null for the preview.</summary>
    private async Task<BalanceReport?> ApprovePlanAsync(
        string actor, string plan, string? drained, Func<IFailoverOperations, OperatorNote, string?, Task<PlanResult>> send)
    {
        var note = NextNote(actor);
        try
        {
            if (FindServer() is not { } server
                || await send(server, note with { Key = $"{note.Key}-preview" }, null) is not { Report: { Plan: { } digest } shown })
            {
                return null;
            }

            Record(new Consent(actor, note.Reason!, [.. shown.Moves.Select(move => new ConsentedMove(move.Election, move.Term, move.To))])
            {
                Plan = plan,
                Drained = drained,
                Groups = shown.Groups.ToDictionary(group => group.Group, group => group.Successors),
            });
            var groups = shown.Groups.Select(group => $"{group.Group} to {string.Join(" or ", group.Successors)}");
            journal.Log($"== {actor} {note.Reason} is shown {string.Join(", ", shown.Moves)}; {string.Join(", ", groups)}");

            var (report, isDone, message) = await send(server, note, digest);
            journal.Step($"{actor} approves {plan} {note.Reason}: {report?.ApprovedBy.Count} of {report?.ApprovalsNeeded}; {message}");
            if (isDone && report is { IsAwaitingApproval: false, ApprovalsNeeded: > 0 })
            {
                Complete(plan);
            }

            return isDone ? report : null;
        }
        catch (Exception error) when (error is FailoverException or ElectionSelectorException)
        {
            journal.Step($"{actor} fails to approve {plan} {note.Reason}: {error.Message}");
            return null;
        }
    }

    private async Task<bool> ExecuteAsync(OperatorCommand command)
    {
        if (FindServer() is not { } server)
        {
            return false;
        }

        var result = await server.ExecuteAsync(command);
        journal.Log($"== {command.By.Actor} {command.By.Reason}: {command.GetType().Name} {command.About}: {result.Message}");
        return result.Done;
    }

    /// <summary>Successive commands go to different voters and non-voting members.</summary>
    private IFailoverOperations? FindServer()
    {
        var connected = application.Connected.ToArray();
        return connected.Length == 0 ? null : connected[_commands % connected.Length].Operations;
    }

    private OperatorNote NextNote(string actor)
    {
        var number = Interlocked.Increment(ref _commands);
        return new OperatorNote(actor, $"[{number}]", $"operators-{number}", "test");
    }

    private OperatorNote Agree(string actor, ElectionStatus election, string successor)
    {
        var note = NextNote(actor);
        Record(new Consent(actor, note.Reason!, [new ConsentedMove(election.Name, election.Term, successor)]));
        return note;
    }

    private void Record(Consent consent)
    {
        lock (_lock)
        {
            _consents.RemoveAll(known => known.Reason == consent.Reason);
            _consents.Add(consent);
        }
    }

    private sealed record PlanResult(BalanceReport? Report, bool IsDone, string Message);
}
