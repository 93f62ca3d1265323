using System.Collections.Concurrent;
using System.Globalization;
using Failover.Testing;

namespace Failover.IntegrationTests.Processes;

/// <summary>Three replicas lead 1,000 tenants, which change continuously, while the replicas are killed, frozen and restarted.</summary>
[Collection<MemberProcesses>]
public sealed class TenantProcessTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const int Tenants = 1_000;

    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, ReservedPort> _ports = new() { ["n1"] = new(), ["n2"] = new(), ["n3"] = new() };
    private readonly Dictionary<string, MemberProcess> _members = [];
    private readonly ConcurrentQueue<Sighting> _sightings = [];
    private readonly ConcurrentQueue<string> _otherLines = [];

    /// <summary>The tenants that each member led at its latest report.</summary>
    private readonly ConcurrentDictionary<string, string[]> _holds = [];
    private int _first;

    [CiFact]
    public Task No_tenant_has_two_leaders_and_the_tenants_end_up_evenly_spread() => RunAsync("n1");

    [LongFact]
    public Task The_same_holds_if_every_replica_fails_twice() => RunAsync("n1", "n2", "n3", "n1", "n2", "n3");

    public async ValueTask DisposeAsync()
    {
        foreach (var (name, member) in _members)
        {
            await member.DisposeAsync();
            _ports[name].Dispose();
        }

        output.WriteLine(string.Join(Environment.NewLine, _otherLines));
        _directory.Dispose();
    }

    private async Task RunAsync(params string[] victims)
    {
        _ports.Keys.ToList().ForEach(Start);
        await ChurnUntilAsync(AllLeadSome);
        foreach (var victim in victims)
        {
            var frozen = victim == "n3" ? "n1" : "n3";
            await FailAsync(victim, ProcessSignal.Kill);
            await _members[victim].DisposeAsync();
            Start(victim);
            await ChurnUntilAsync(AllLeadSome);
            await FailAsync(frozen, ProcessSignal.Stop);
            await TellAsync();
            _members[frozen].Send(ProcessSignal.Continue);
            await ChurnUntilAsync(AllLeadSome);
        }

        await WaitUntilBalancedAsync();

        var terms = _sightings.GroupBy(seen => (seen.Key, seen.Term)).ToArray();
        Assert.All(terms, term => Assert.Single(term.DistinctBy(seen => seen.Member)));
        foreach (var tenant in terms.GroupBy(term => term.Key.Key))
        {
            var heldAfter = long.MinValue;
            foreach (var term in tenant.OrderBy(term => term.Key.Term))
            {
                Assert.DoesNotContain(term, seen => seen.IsBeginning && seen.At < heldAfter);
                heldAfter = term.Where(seen => !seen.IsBeginning).Select(seen => seen.At).Append(heldAfter).Max();
            }
        }

        output.WriteLine($"{terms.Length} leaderships of {_first + Tenants} tenants; {DescribeShares()}");
    }

    /// <summary>Sends the signal, and waits until the other two members have taken over nearly everything.</summary>
    private async Task FailAsync(string victim, ProcessSignal signal)
    {
        _members[victim].Send(signal);
        string[] others = [.. _ports.Keys.Except([victim])];
        await ChurnUntilAsync(() => others.Sum(ShareOf) > Tenants * 0.95, others);
        _holds.TryRemove(victim, out _);
    }

    /// <summary>Balancing yields to a busy machine, so the timeout restarts whenever the smallest share reaches a new high.</summary>
    private async Task WaitUntilBalancedAsync()
    {
        var reached = 0;
        var isBalanced = false;
        while (!isBalanced)
        {
            await Eventually.TrueAsync(() => (isBalanced = IsBalanced()) || _ports.Keys.Min(ShareOf) > reached, DescribeShares);
            reached = Math.Max(reached + 1, _ports.Keys.Min(ShareOf));
        }
    }

    /// <summary>Replaces five tenants every 200 ms, for at least a second.</summary>
    private async Task ChurnUntilAsync(Func<bool> condition, string[]? running = null)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        for (var step = 0; step < 5 || !condition(); step++)
        {
            Assert.True(step < 600, DescribeShares());
            _first += 5;
            await TellAsync(running);
            await timer.WaitForNextTickAsync(TestContext.Current.CancellationToken);
        }
    }

    private string DescribeShares() => string.Join(", ", _holds.Select(member => $"{member.Key} leads {member.Value.Length}"));

    private Task TellAsync(string[]? running = null) =>
        Task.WhenAll((running ?? [.. _ports.Keys]).Select(name => _members[name].WriteLineAsync($"{_first}")));

    private int ShareOf(string member) => _holds.GetValueOrDefault(member, []).Length;

    private bool AllLeadSome() => _ports.Keys.All(member => ShareOf(member) > Tenants / 10);

    private bool IsBalanced() => LeadAllTenants() && _ports.Keys.All(member => ShareOf(member) is Tenants / 3 or (Tenants / 3) + 1);

    private bool LeadAllTenants() => _holds.Values.SelectMany(keys => keys)
        .Order(StringComparer.Ordinal)
        .SequenceEqual(Enumerable.Range(_first, Tenants).Select(key => $"T{key}").Order(StringComparer.Ordinal));

    private void Start(string name) => _members[name] = MemberProcess.Start(
        name,
        Path.Combine(AppContext.BaseDirectory, "Failover.HostChild.dll"),
        [
            $"--Tenants={Tenants}",
            "--Logging:LogLevel:Default=Error",
            $"--Failover:Member={name}",
            $"--Failover:DataDirectory={Path.Combine(_directory.FullName, name)}",
            "--Failover:LeaseDuration=00:00:04",
            "--Failover:Elections:tenant:BalanceDelay=00:00:00.5",
            .. _ports.Select(port => $"--Failover:Members:{port.Key}=127.0.0.1:{port.Value.Number}"),
        ],
        line => Read(name, line));

    private void Read(string member, string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is not [var what and ("began" or "holds" or "ends"), var at, .. var items, "."])
        {
            // This is an error that the member logged, or half a line that it left when it was killed.
            _otherLines.Enqueue($"{member}: {line}");
            return;
        }

        Sighting[] seen =
        [
            .. from item in items.Select(item => item.Split(':'))
               select new Sighting(member, item[0], Parse(item[1]), Parse(at), what == "began"),
        ];
        Array.ForEach(seen, _sightings.Enqueue);
        if (what == "holds")
        {
            _holds[member] = [.. seen.Select(sighting => sighting.Key)];
        }

        static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);
    }

    /// <summary>The leadership had begun before the timestamp, or else was still held after it.</summary>
    private sealed record Sighting(string Member, string Key, long Term, long At, bool IsBeginning);
}
