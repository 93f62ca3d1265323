using Failover.BrowserTests.Support;
using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.BrowserTests.Outcomes;

/// <summary>An in-process cluster that can be prepared for one command again and again.</summary>
internal sealed class CommandCluster : IAsyncDisposable
{
    /// <summary>If n1 leads them all, a balance among three members needs 42 handovers, which is more than one batch.</summary>
    private const int ElectionsToBalance = 63;

    private static readonly string[] Standbys = ["web2", "web3"];

    private readonly PageCommand _command;
    private readonly string[] _elections;
    private int _lastNumber = 3;
    private bool _hasStarted;

    public CommandCluster(PageCommand command)
    {
        _command = command;
        var count = command switch
        {
            { Verb: "balance" } => ElectionsToBalance,
            { Scope: CommandScope.Bulk } => 2,
            _ => 1,
        };
        _elections = [.. Enumerable.Range(1, count).Select(number => $"job-{number}")];
        Members = new TestCluster(command.Scope == CommandScope.Voters ? 3 : 1, AddElections, Configure);
    }

    public TestCluster Members { get; }

    public ClusterStatus Status => Operations.Status;

    /// <summary>The member that a command on a member applies to.</summary>
    public string Subject { get; private set; } = "web3";

    /// <summary>A non-voting member that can become a voter.</summary>
    public string Spare { get; private set; } = "";

    private IFailoverOperations Operations => Members["n1"].Host.Services.GetRequiredService<IFailoverOperations>();

    private static OperatorNote By => SmallCluster.By("ann");

    public async Task StartAsync()
    {
        await Members.StartAsync();
        _hasStarted = true;
        if (_command.Scope != CommandScope.Voters && _command.Verb != "remove")
        {
            await UntilAllAsync(election => election.Leader is not null);
            await Task.WhenAll(Standbys.Select(Members.JoinAsync));
            await UntilAllAsync(election => election.Candidates.Count == 1 + Standbys.Length);
        }
    }

    /// <summary>Describes everything that a command can change: one entry for each election, or one for all members.</summary>
    public string[] Describe() => _command.Scope is CommandScope.Member or CommandScope.Voters
        ? [string.Join(';', Status.Members.Select(member => (member.Name, member.IsJoined, member.ClusterAddress, member.Drained?.Key)))]
        : [.. Status.Elections.Select(Describe)];

    /// <summary>Every election has a leader, and is not paused.</summary>
    public async Task LeadAsync()
    {
        await ForEachAsync(election => election.Pause is null ? null : new OperatorCommand.ResumeElection(election.Name, By));
        await ForEachAsync(election =>
            election.Leader is null ? new OperatorCommand.PromoteMember(election.Name, election.Term, "n1", Force: true, By) : null);
        await UntilAllAsync(election => election is { Leader: not null, Pause: null });
    }

    /// <summary>Every election has a new promotion request.</summary>
    public async Task VacateAsync()
    {
        await LeadAsync();
        await ForEachAsync(election => new OperatorCommand.ResignLeader(election.Name, By));
        await UntilAllAsync(election => election.Request?.Candidate is not null);
    }

    public Task PauseAsync() =>
        ForEachAsync(election => election.Pause is null ? new OperatorCommand.PauseElection(election.Name, null, By) : null);

    /// <summary>Every election has the same policy, which requires one approval.</summary>
    public Task RequireOneApprovalAsync() => ForEachAsync(election =>
        election.Policy.Approvals == 1 ? null : new OperatorCommand.SetPolicy(election.Name, election.Policy with { Approvals = 1 }, By));

    /// <summary>The elections exist, but their only candidate has stopped.</summary>
    public async Task AbandonAsync()
    {
        var name = NextName();
        await Members.JoinAsync(name);
        await UntilAllAsync(election => election.Leader?.Member == name);
        await Members.StopAsync(name);
        await UntilAllAsync(election => election.Leader is null);
        await UntilAsync(() => Status.Members.All(member => member.Name != name || member.Session is null));
    }

    /// <summary>n1 leads every election. Drains achieve that without an operator's choice, which a balance would preserve.</summary>
    public async Task UnbalanceAsync()
    {
        await Task.WhenAll(Standbys.Select(member => SetDrainedAsync(member, isDrained: true)));
        await UntilAllAsync(election => election is { Leader.Member: "n1", HandOver: null });
        await Task.WhenAll(Standbys.Select(member => SetDrainedAsync(member, isDrained: false)));
    }

    public async Task SetDrainedAsync(string member, bool isDrained)
    {
        if ((Find(member).Drained is not null) != isDrained)
        {
            await ExecuteAsync(isDrained ? new OperatorCommand.DrainMember(member, By) : new OperatorCommand.UndrainMember(member, By));
        }
    }

    /// <summary>The subject is n4, which is a voter or not.</summary>
    public async Task SetVotingAsync(bool isVoter)
    {
        await (Spare.Length == 0 ? StartSpareAsync() : Task.CompletedTask);
        Subject = Spare;
        if (Find(Subject).IsJoined == isVoter)
        {
            await ExecuteAsync(isVoter ? new OperatorCommand.AddMember(Subject, By) : new OperatorCommand.RemoveMember(Subject, By));
        }

        await UntilAsync(() => Status.Outage is null && Status.Members.All(member => member.Session is not null));
    }

    /// <summary>The subject is the third voter, which has stopped.</summary>
    public async Task StopVoterAsync()
    {
        Subject = Status.Members.Single(member => member is { IsJoined: false, Name: not ("n1" or "n2") }).Name;
        if (!Members[Subject].IsGone)
        {
            await Members.StopAsync(Subject);
        }

        await UntilAsync(() => Status.Outage is null && Find(Subject).Session is null);
    }

    public async Task PrepareReplacementAsync()
    {
        await StartSpareAsync();
        await StopVoterAsync();
    }

    /// <summary>Returns a name that no member has had.</summary>
    public string NextName() => $"n{++_lastNumber}";

    public Task UntilAsync(Func<bool> condition) => Members.WaitUntilAsync(condition, () => $"the state is {string.Join(' ', Describe())}");

    public ValueTask DisposeAsync() => Members.DisposeAsync();

    private static string Describe(ElectionStatus election) =>
        $"{(election.Name, election.Term, election.Leader?.Member, election.Request?.Number, election.Pause, election.PolicyRevision)}";

    private MemberStatus Find(string name) => Status.Members.Single(member => member.Name == name);

    private async Task StartSpareAsync()
    {
        Spare = NextName();
        await Members.StartAsync(Spare);
        await UntilAsync(() => Status.Members.Any(member => member.Name == Spare && member.Session is not null));
    }

    private Task UntilAllAsync(Func<ElectionStatus, bool> condition) =>
        UntilAsync(() => Status.Elections.Count(condition) == _elections.Length);

    private Task ForEachAsync(Func<ElectionStatus, OperatorCommand?> create) =>
        Task.WhenAll(Status.Elections.Select(create).OfType<OperatorCommand>().Select(ExecuteAsync));

    private async Task ExecuteAsync(OperatorCommand command)
    {
        var result = await Operations.ExecuteAsync(command, TestContext.Current.CancellationToken);
        Assert.True(result.Done, result.Message);
    }

    private void AddElections(IFailoverBuilder failover)
    {
        // Only an election without a running candidate can be removed, so n1 registers none.
        if (_command.Verb == "remove" && !_hasStarted)
        {
            return;
        }

        // Under operator approval, a vacancy lasts until the test ends it.
        var isAutomatic = _command.Verb is "balance" or "remove" || _command.Scope == CommandScope.Voters;
        var policy = isAutomatic ? PromotionPolicy.AutomaticName : PromotionPolicy.OperatorApprovedName;
        foreach (var election in _elections)
        {
            failover.AddElection(election, options => options.Promotion.Policy = policy);
        }
    }

    private void Configure(FailoverOptions options)
    {
        options.Quarantine.AfterResignation = TimeSpan.Zero;
        TolerantTimings.Apply(options);
        if (_command.Scope == CommandScope.Voters)
        {
            Members.JoinUnlessVoter(options);
        }
    }
}
