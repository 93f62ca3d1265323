using Failover.Core.Tests.Support;

namespace Failover.Cli.Tests.Following;

/// <summary>Starts a cluster from a seed, ends the leadership of a, and applies random incidents to the vacancies.</summary>
internal sealed class GeneratedVacancy
{
    private const int TimeoutSeconds = 30;
    private const int QuarantineMs = 12_000;

    /// <summary>More than <c>status</c> describes one by one.</summary>
    private const int ManyElections = 4;

    /// <summary>Favors the incidents that need an open request, because only they lead to the difficult vacancies.</summary>
    private static readonly Incident[] WeightedIncidents =
    [
        .. Enum.GetValues<Incident>(),
        Incident.Rejection, Incident.Rejection, Incident.Rejection, Incident.Rejection, Incident.Rejection,
        Incident.SplitApproval, Incident.Timeout, Incident.Timeout, Incident.CrashOfProposed,
    ];

    private readonly ServedCore _served;
    private readonly Random _random;
    private readonly Layout _layout;
    private readonly Dictionary<string, Registration> _settings = [];
    private readonly SortedSet<string> _running = [];
    private int _lastKey;

    public GeneratedVacancy(ServedCore served, int seed)
    {
        (_served, _random) = (served, new Random(seed));
        served.Cluster = new CoreCluster { ConfirmsCrashes = Chance(2) };
        _layout = Pick(Layout.Election, Layout.Election, Layout.Election, Layout.PartitionSet, Layout.Group);
        StartMembers();
        Policies = [.. Elections.Select(PolicyOf)];
        EndLeadership();
        for (var remaining = _random.Next(1, 5); remaining > 0 && Vacancies.Length > 0;)
        {
            var incident = Pick(WeightedIncidents);
            if (TryApply(incident))
            {
                Marks.Add($"{incident}");
                Cluster.Run(4);
                remaining--;
            }
        }
    }

    /// <summary>What has happened, as coverage marks and for the message of a failure.</summary>
    public List<string> Marks { get; } = [];

    /// <summary>The policy of each election before the vacancy, and whether an operator had set it.</summary>
    public IReadOnlyList<string> Policies { get; }

    public IEnumerable<ElectionState> Elections => Cluster.Log.State.Elections.Values;

    public ElectionState[] Vacancies => [.. Elections.Where(election => election.IsVacant)];

    public string? StoppedMember => _settings.Keys.Except(_running).FirstOrDefault();

    private CoreCluster Cluster => _served.Cluster;

    /// <summary>Ignores the setting in which b may differ, because it rightly takes effect if b is the only member left.</summary>
    public static string PolicyOf(ElectionState election) =>
        $"{election.Name}: {election.Policy with { ApproveReturn = false }}, {election.IsPolicySetByOperator}";

    public void Start(string member)
    {
        var settings = _settings[member];
        Cluster.Start(member, defaults => _layout switch
        {
            Layout.Election => defaults with { Registrations = [settings] },
            Layout.PartitionSet => defaults with { PartitionSets = [new PartitionRegistration(settings, ManyElections)] },
            _ => defaults,
        });
        if (_layout == Layout.Group)
        {
            Cluster[member].Join(Enumerable.Range(0, ManyElections).Select(key => settings with { Election = $"jobs~{key}" }));
        }

        _running.Add(member);
        Cluster.Run(4);
    }

    public void Restart(string member, bool isGraceful)
    {
        Stop(member, isGraceful);
        Start(member);
    }

    private void StartMembers()
    {
        var policy = CreatePolicy();
        var isSetByOperator = Chance(3);
        var configured = isSetByOperator ? PromotionPolicy.Automatic : policy;
        var doSettingsDiffer = Chance(5);
        foreach (var member in Pick<string[]>(["a", "b"], ["a", "b", "c"], ["a", "b", "c"]))
        {
            var own = doSettingsDiffer && member == "b" ? configured with { ApproveReturn = true } : configured;
            _settings[member] = new Registration("jobs", member == "a" ? 10 : _random.Next(3), own);
            Start(member);
        }

        if (isSetByOperator)
        {
            Array.ForEach([.. Elections], election => Execute(new OperatorCommand.SetPolicy(election.Name, policy, By("root"))));
        }

        Marks.AddRange([$"{_layout}", policy.Name, $"approvals: {policy.Approvals}"]);
        Marks.Add(isSetByOperator ? "set by an operator" : "configured");
        if (doSettingsDiffer)
        {
            Marks.Add("settings differ");
        }
    }

    private PromotionPolicy CreatePolicy()
    {
        var policy = new PromotionPolicy
        {
            Name = Chance(12) ? PromotionPolicy.AutomaticName : PromotionPolicy.OperatorApprovedName,
            Approvals = Pick(1, 2),
            RequestTimeoutMs = Chance(3) ? null : TimeoutSeconds * 1_000,
            OnRequestTimeout = Pick(Enum.GetValues<RequestTimeoutAction>()),
        };

        // No member has the label, so every successor is beyond the limits.
        return Chance(4) ? policy with { Name = PromotionPolicy.WithinLimitsName, WithinLabel = "zone" } : policy;
    }

    private void EndLeadership()
    {
        var cause = Pick(VacancyCause.CrashConfirmed, VacancyCause.CrashConfirmed, VacancyCause.Goodbye, VacancyCause.ServiceFailed);
        if (cause == VacancyCause.ServiceFailed)
        {
            Marks.Add("quarantine");
            foreach (var (election, term) in Cluster.HeldBy("a").ToArray())
            {
                Cluster["a"].Resign(election, term, cause, "the disk is full", QuarantineMs);
            }
        }
        else
        {
            Stop("a", isGraceful: cause == VacancyCause.Goodbye);
        }

        Cluster.Run(4);
    }

    private bool TryApply(Incident incident)
    {
        // Operators usually decide on all requests together, but may also single one out.
        var elections = Chance(5) ? Vacancies[..1] : Vacancies;
        var first = elections[0];
        var member = _running.Count == 0 ? null : Pick([.. _running]);
        switch (incident)
        {
            case Incident.Rejection when first.Request is not null:
                Decide(elections, request => new OperatorCommand.Reject(request.Election, request.Number, request.Revision, By("alice")));
                break;
            case Incident.Approval when first is { Policy.Approvals: 2, Request: not null }:
                Approve(elections, "alice", member);
                break;
            case Incident.SplitApproval when first is { Policy.Approvals: 2, Request: not null } && _running.Count > 1:
                Approve(elections, "alice", _running.Max);
                Approve(elections, "bob", _running.Reverse().ElementAt(1));
                break;
            case Incident.Timeout when first is { Policy.RequestTimeoutMs: not null, Request: not null }:
                Marks.Add($"{first.Policy.OnRequestTimeout}");
                Cluster.Run(TimeoutSeconds);
                break;
            case Incident.Pause:
                Array.ForEach(elections, election => Execute(new OperatorCommand.PauseElection(election.Name, null, By("bob"))));
                break;
            case Incident.Drain when member is not null:
                Execute(new OperatorCommand.DrainMember(member, By("bob")));
                break;
            case Incident.CrashOfProposed when first.Request?.Candidate is { } proposed && _running.Contains(proposed.Member):
                Stop(proposed.Member, isGraceful: false);
                break;
            case Incident.Restart when member is not null:
                Restart(member, isGraceful: Chance(2));
                break;
            case Incident.NewCoordinator:
                Cluster.ReelectCoordinator();
                break;
            default:
                return false;
        }

        return true;
    }

    private void Approve(ElectionState[] elections, string actor, string? candidate) => Decide(
        elections, request => new OperatorCommand.Approve(request.Election, request.Number, request.Revision, candidate, false, By(actor)));

    private void Decide(ElectionState[] elections, Func<PromotionRequest, OperatorCommand> create)
    {
        foreach (var request in elections.Select(election => election.Request).OfType<PromotionRequest>())
        {
            Execute(create(request));
        }
    }

    private void Stop(string member, bool isGraceful)
    {
        if (isGraceful)
        {
            Cluster.Stop(member);
        }
        else
        {
            Cluster.Crash(member);
        }

        _running.Remove(member);
        Cluster.Run(3);
    }

    /// <summary>The cluster may reject the command, for example an approval during a pause, which is part of the history.</summary>
    private void Execute(OperatorCommand command) => _served.Execute(command);

    private OperatorNote By(string actor) => new(actor, "ticket 4711", $"incident-{++_lastKey}", "token");

    private bool Chance(int oneIn) => _random.Next(oneIn) == 0;

    private T Pick<T>(params T[] values) => values[_random.Next(values.Length)];
}
