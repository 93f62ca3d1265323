using System.Collections.Concurrent;
using System.Globalization;
using Failover.Driver;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>What three voters and a non-voting member log at the default level when a leader with leader services is replaced.</summary>
public sealed class FailoverLogTests
{
    private const string Leader = "leader";
    private const string Standby = "standby";

    /// <summary>The events of a coordinator change, and 4011, which a busy machine causes.</summary>
    private static readonly int[] Unrelated = [2004, 2100, 2101, 2105, 2301, 4011, 4065, 4068, 4070];

    private readonly ConcurrentDictionary<string, LogRecorder> _logs = new();

    [Theory]
    [InlineData(400, VacancyCause.CrashConfirmed)]
    [InlineData(400, VacancyCause.HandedOver)]
    [InlineData(1, VacancyCause.CrashConfirmed)]
    public Task A_failover_is_at_most_three_events_on_each_member(int count, VacancyCause cause) => FailOverAsync(count, cause);

    [Fact]
    public Task An_operators_handover_is_at_most_three_events_on_each_member() =>
        FailOverAsync(400, VacancyCause.HandedOver, isByOperator: true);

    [LongFact]
    public Task An_expired_lease_is_at_most_three_events_on_each_member() => FailOverAsync(400, VacancyCause.LeaseExpired);

    /// <summary>The shipped timeouts and waits for a summary, which hold only on a machine that is otherwise idle.</summary>
    [Collection<RunsAlone>]
    public sealed class AtDefaultTimings
    {
        [IdleFact]
        public Task A_crash_of_400_leaderships_is_at_most_three_events_on_each_member() =>
            new FailoverLogTests { HasDefaultTimings = true }.FailOverAsync(400, VacancyCause.CrashConfirmed);
    }

    private bool HasDefaultTimings { get; init; }

    private async Task FailOverAsync(int count, VacancyCause cause, bool isByOperator = false)
    {
        string[] names = [.. Enumerable.Range(0, count).Select(number => $"e{number}")];
        await using var cluster = new TestCluster(3, failover => Configure(failover, names), options => Configure(options, names));
        await cluster.StartAsync();
        await Task.WhenAll(cluster.JoinAsync(Leader), cluster.JoinAsync(Standby));
        await cluster.WaitForCandidatesAsync(names[^1]);
        var members = cluster.Running.ToList();
        await cluster.WaitUntilAsync(() => members.All(member => Leaders(member).All(leader => leader is not null)), () => "vacancies");
        await Task.WhenAll(members.Where(member => member.Name != Leader).SelectMany(member => names.Select(member.Election))
            .Where(election => election.IsLeader)
            .Select(election => election.HandOverAsync(Leader, TestContext.Current.CancellationToken)));
        await cluster.WaitUntilAsync(() => members.All(member => Leaders(member).All(leader => leader == Leader)), () => "other leaders");
        await Task.WhenAll(members.Select(ResetLogAsync));

        if (isByOperator)
        {
            var by = new OperatorNote("ann", "kernel", "key");
            var result = await cluster[Standby].Host.Services.GetRequiredService<IFailoverOperations>().ExecuteAllAsync(
                [.. names.Select(name => new OperatorCommand.HandOverLeadership(name, Standby, by))],
                TestContext.Current.CancellationToken);
            Assert.True(result.Done);
        }
        else if (cause == VacancyCause.LeaseExpired)
        {
            cluster.Network.BlackHole(Leader);
        }
        else
        {
            await (cause == VacancyCause.HandedOver ? cluster.StopAsync(Leader) : cluster.CrashAsync(Leader));
        }

        // Each member writes its summary after its own quiet time, so the previous leader can be the last.
        var others = members.Where(member => member.Name != Leader).ToList();
        await cluster.WaitUntilAsync(
            () => others.All(member => Events(member).Any(IsFailover))
                && (cause == VacancyCause.CrashConfirmed || Events(cluster[Leader]).Any(record => record.Id.Id == 1023))
                && others.Sum(member => Events(member).Sum(LeadershipsBegun)) == count,
            () => string.Join('\n', members.Select(Describe)));

        Assert.All(members, member => Assert.True(Events(member).Count <= 3, Describe(member)));

        // A handover has a time only if its release and promotion happen to be separate entries.
        var vacancy = cause == VacancyCause.HandedOver
            ? @"(, and there was no leader for (up to |more than )?[1-9]\d* ms)?"
            : @", and there was no leader for (up to )?\d+ ms";
        Assert.All(others, member => Assert.Matches(
            (count == 1 ? @"^Election e0: \w+ leads in term \d+" : $@"^{count} elections have a new leader: [\w, ]+")
                + $@"\. The previous leader was {Leader} \({cause}.*\){vacancy}\.$",
            Assert.Single(Events(member), IsFailover).Message));
        if (cause != VacancyCause.CrashConfirmed)
        {
            var ended = Assert.Single(Events(cluster[Leader]), record => record.Id.Id == 1023);
            Assert.StartsWith($"This member no longer leads {count} elections", ended.Message, StringComparison.Ordinal);
            Assert.Equal(cause == VacancyCause.HandedOver ? LogLevel.Information : LogLevel.Warning, ended.Level);
        }

        IEnumerable<string?> Leaders(TestMember member) => names.Select(name => member.Election(name).Current.Leader?.Member);
    }

    private static bool IsFailover(FakeLogRecord record) => record.Id.Id is 1002 or 1020 or 2200;

    private static int LeadershipsBegun(FakeLogRecord record) => record.Id.Id switch
    {
        1000 => 1,
        1022 => int.Parse(record.GetStructuredStateValue("Count")!, CultureInfo.InvariantCulture),
        _ => 0,
    };

    private void Configure(FailoverOptions options, string[] names)
    {
        if (!HasDefaultTimings)
        {
            TolerantTimings.ApplyWithStableCoordinator(options);
        }

        Array.ForEach(names, name => options.Elections[name] = new ElectionOptions { Priority = options.Member == Leader ? 1 : 0 });
    }

    private void Configure(IFailoverBuilder failover, string[] names)
    {
        failover.Services.AddLogging(logging => logging.AddFilter<LogRecorder>("Failover", LogLevel.Debug));
        failover.Services.AddSingleton<LogRecorder>().AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<LogRecorder>());
        Array.ForEach(names, name => failover.AddElection(name).AddLeaderService<Job>(name));
    }

    /// <summary>Discards the events of the start, and allows for the gaps between log entries on a busy machine.</summary>
    private async Task ResetLogAsync(TestMember member)
    {
        var log = _logs[member.Name] = member.Host.Services.GetRequiredService<LogRecorder>();
        var changes = member.Host.Services.GetRequiredService<DriverContext>().Changes;
        if (!HasDefaultTimings)
        {
            (changes.QuietTime, changes.FailoverTime, changes.MaxDelay) = (TimeSpan.FromSeconds(2), Eventually.Limit, Eventually.Limit);
        }

        var elections = member.Host.Services.GetRequiredService<ILeaderElectionFactory>();
        await Eventually.TrueAsync(() =>
        {
            changes.Flush();
            return log.Of(1000).Count() - log.Of(1001).Count() == (member.Name == Leader ? elections.Names.Count : 0);
        });
        if (member.Name is not (Leader or Standby))
        {
            // A crash is detected at once only through an idle connection.
            await log.WaitForAsync(3022, $"member {Leader},");
        }

        log.Clear();
    }

    private List<FakeLogRecord> Events(TestMember member) =>
    [
        .. _logs[member.Name].Collector.GetSnapshot().Where(record =>
            record.Level > LogLevel.Debug
            && record.Category!.StartsWith("Failover.", StringComparison.Ordinal)
            && !Unrelated.Contains(record.Id.Id)),
    ];

    private string Describe(TestMember member) =>
        string.Join('\n', Events(member).Select(record => $"{member.Name} {record.Id.Id} {record.Message}"));

    private sealed class Job : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
