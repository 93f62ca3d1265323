using System.Net;
using System.Security.Cryptography.X509Certificates;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Non-voting members in a cluster with mutual TLS.</summary>
public sealed class JoinedMemberTests : IDisposable
{
    private const string Election = "orders";
    private const string Joined = "x";
    private const int Voters = 3;
    private const int ProcessWatched = 3022;
    private const int ConnectionRefused = 3010;

    private readonly TestAuthority _authority = new();
    private readonly LogRecorder _log = new();

    /// <summary>Each voter's certificate has a different form, and each non-voting member connects to a different voter first.</summary>
    [Fact]
    public async Task Non_voting_members_lead_and_fail_over_with_any_form_of_voter_certificate()
    {
        string[] joined = ["x1", "x2", "x3"];
        await using var cluster = await StartAsync(options =>
        {
            var number = options.Member![^1] - '1';
            if (options.Join.Count == 0)
            {
                var host = IPEndPoint.Parse(options.Members[options.Member!]).Address.ToString();
                ConfigureTls(options, new[] { "failover://failover/n1", "n2", host }[number]);
                return;
            }

            ConfigureTls(options, "failover://failover/~joined");
            options.Elections[Election] = new ElectionOptions { Priority = 1 };
            var voter = options.Join[number];
            options.Join.Clear();
            options.Join.Add(number == 1 ? voter : voter.Split('=')[1]);
        });
        var first = await cluster.WaitForLeaderAsync(Election);
        var term = first.Election(Election).Current.Term;
        await Task.WhenAll(joined.Select(cluster.JoinAsync));
        await cluster.WaitForCandidatesAsync(Election);

        await cluster.StopAsync(first.Name);
        var second = await cluster.WaitForLeaderAsync(Election, term);
        Assert.Contains(second.Name, joined);
        term = second.Election(Election).Current.Term;
        await cluster.StartAsync(first.Name);

        await cluster.WaitUntilAsync(
            () => _log.Of(ProcessWatched).Count(text => text.Contains($"member {second.Name},", StringComparison.Ordinal)) >= Voters,
            () => "not all watch it");
        await cluster.CrashAsync(second.Name);
        var third = await cluster.WaitForLeaderAsync(Election, term);
        Assert.Contains(third.Name, joined);
        var history = third.Operations().Status.Elections.Single().History;
        Assert.Equal(VacancyCause.CrashConfirmed, history.First(record => record.Term > term).Cause);
    }

    [Theory]
    [InlineData(false, Joined, $"'{Joined}' does not use TLS", "it requires TLS, but this member has no certificate")]
    [InlineData(
        true, "n1",
        "it is joining as 'n1', which is the name of a voter",
        "'n1' is the name of a voter: give this process a different name")]
    public async Task A_member_without_a_certificate_or_with_the_name_of_another_is_rejected(
        bool isCertified, string name, string reason, string reported)
    {
        await using var cluster = await StartAsync(options =>
        {
            if (options.Join.Count == 0)
            {
                ConfigureTls(options, $"failover://failover/{options.Member}");
                return;
            }

            options.Member = name;
            if (isCertified)
            {
                ConfigureTls(options, "failover://failover/~joined");
            }
        });
        await cluster.JoinAsync(Joined);

        await cluster.WaitUntilAsync(
            () => _log.Of(ConnectionRefused).Any(text => text.Contains(reason, StringComparison.Ordinal)), () => "it is not refused");
        var operations = cluster[Joined].Operations();
        await cluster.WaitUntilAsync(
            () => operations.Status.Outage?.Contains(reported, StringComparison.Ordinal) == true,
            () => $"it says: {operations.Status.Outage}");
    }

    /// <summary>The voters run without the application, and know neither its election nor its policy.</summary>
    [LongFact]
    public async Task Non_voting_members_bring_their_own_elections_and_a_custom_policy()
    {
        var hasApplication = false;
        await using var cluster = new TestCluster(
            Voters,
            failover =>
            {
                if (hasApplication)
                {
                    failover.AddElection(Election, election => election.Promotion.Policy = "last").AddPromotionPolicy<LastPolicy>("last");
                }
            },
            options =>
            {
                options.LeaseDuration = TimeSpan.FromSeconds(10);
                options.Witness = options.Join.Count == 0;
            });
        await cluster.StartAsync();
        hasApplication = true;
        await Task.WhenAll(cluster.JoinAsync("x1"), cluster.JoinAsync("x2"), cluster.JoinAsync("x3"));

        var operations = cluster["n1"].Operations();
        await cluster.WaitUntilAsync(
            () => operations.Status.Elections is [{ Leader: not null }], () => operations.Status.Elections is [{ Request: { } request }] ? request.Why : "nobody leads");
        var election = operations.Status.Elections.Single();
        Assert.Equal((Election, "last"), (election.Name, election.Policy.Name));

        await cluster.WaitUntilAsync(() => operations.Status.Members.Count(member => member.Session is not null) == 6, () => "not all have joined");
        await cluster.CrashAsync(election.Leader!.Member);
        await cluster.WaitUntilAsync(
            () => operations.Status.Elections.Single() is { Leader: { } leader } now && now.Term > election.Term, () => "nobody follows");
        Assert.Equal(election.Leader.Member == "x3" ? "x2" : "x3", operations.Status.Elections.Single().Leader!.Member);
    }

    public void Dispose() => _log.Dispose();

    private async Task<TestCluster> StartAsync(Action<FailoverOptions> configure)
    {
        var cluster = new TestCluster(
            Voters,
            failover => failover.AddElection(Election).Services.AddLogging(logging => logging.SetMinimumLevel(LogLevel.Debug).AddProvider(_log)),
            options =>
            {
                options.LeaseDuration = TimeSpan.FromSeconds(10); // A busy machine is not what is tested.
                configure(options);
            });
        await cluster.StartAsync();
        return cluster;
    }

    /// <summary>Prefers the last name.</summary>
    private sealed class LastPolicy : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) => ValueTask.FromResult(
            PromotionVerdict.Promote(context.Evidence.Candidates.Where(candidate => candidate.Rank is not null).Max(candidate => candidate.Member)));
    }

    private void ConfigureTls(FailoverOptions options, string name)
    {
        var certificate = _authority.Issue(name);
        options.Tls.UseCertificates(() => certificate, () => new X509Certificate2Collection(_authority.Root));
    }
}
