using System.Globalization;
using Failover.Administration;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests.Administration;

/// <summary>Two voters' <see cref="ServiceAlertWatch"/>, which evaluate the same elections once a second of virtual time.</summary>
internal sealed class ServiceAlertScene
{
    private readonly Dictionary<string, ServiceAlertWatch> _watches = new() { ["n1"] = new(), ["n2"] = new() };
    private TimeSpan _now;

    public ClusterState State { get; set; } = ClusterState.Initial;

    public DateTimeOffset ClusterTime { get; set; } = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    public string Coordinator { get; set; } = "n1";

    public bool HasSession { get; set; } = true;

    public string Error { get; set; } = "leader service Relay failed: PostgresException: 28P01";

    /// <summary>The elections that the next steps change.</summary>
    public string[] Elections { get; set; } = ["outbox"];

    public List<Alert> Sent { get; } = [];

    /// <summary>The <see cref="ClusterTime"/> as the texts show it.</summary>
    public string TimeText => ClusterTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    /// <summary>The status that an operator would receive now.</summary>
    public ClusterStatus Status => StatusOf("n1") with
    {
        Elections = ElectionStatusMapping.Elections(State, failures: new RepeatedFailureReader(State, ClusterTime)),
    };

    public void Restart(string member) => _watches[member] = new ServiceAlertWatch();

    public void Stop(string member) => _watches.Remove(member);

    /// <summary>Runs one term of this length for each cause.</summary>
    public void RunTerms(int seconds, params IEnumerable<VacancyCause> causes)
    {
        foreach (var cause in causes)
        {
            Lead(seconds);
            End(cause);
        }
    }

    public void Fail(int terms, int seconds = 15) => RunTerms(seconds, Enumerable.Repeat(VacancyCause.ServiceFailed, terms));

    public void Expire(int terms, int seconds = 15) => RunTerms(seconds, Enumerable.Repeat(VacancyCause.LeaseExpired, terms));

    public void Lead(int seconds)
    {
        Change(election =>
        {
            var record = new TermRecord(election.Term + 1, new SessionId($"w{(election.Term % 3) + 1}", 1), election.Cause, ClusterTime)
            {
                VacantMs = (ClusterTime - election.Since).TotalMilliseconds,
            };
            var history = election.History.Add(record).TakeLast(ElectionState.HistoryLength);
            return election with { Leader = record.Leader, Term = record.Term, Reason = null, Since = ClusterTime, History = [.. history] };
        });
        Pass(seconds);
    }

    public void End(VacancyCause cause) => Change(election =>
    {
        var quarantine = new Quarantine(election.Leader!.Value.Member, cause, 30_000) { Term = election.Term, Reason = Error };
        var quarantined = election.Quarantined.SetItem(quarantine.Member, quarantine);
        return election with { Leader = null, Cause = cause, Reason = Error, Since = ClusterTime, Quarantined = quarantined };
    });

    public void Pass(int seconds)
    {
        for (var i = 0; i < seconds; i++)
        {
            _now += TimeSpan.FromSeconds(1);
            ClusterTime += TimeSpan.FromSeconds(1);
            Sent.AddRange(_watches.SelectMany(watch => watch.Value.Evaluate(StatusOf(watch.Key), State, _now, ClusterTime)));
        }
    }

    /// <summary>Advances both clocks without an evaluation.</summary>
    public void Skip(TimeSpan time)
    {
        _now += time;
        ClusterTime += time;
    }

    private ClusterStatus StatusOf(string member) => new()
    {
        ClusterId = "shop",
        Member = member,
        Coordinator = Coordinator,
        HasSession = HasSession,
        Index = 1,
        Members = [],
        Elections = [],
        AuditCount = 0,
        AuditHead = "",
    };

    private void Change(Func<ElectionState, ElectionState> change)
    {
        var current = Elections.Select(name => State.Elections.GetValueOrDefault(name) ?? new() { Name = name, Since = ClusterTime });
        State = State with { Elections = State.Elections.With([.. current.Select(change)]) };
    }
}
