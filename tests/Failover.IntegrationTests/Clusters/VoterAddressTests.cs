using System.Net;
using System.Security.Cryptography.X509Certificates;
using Failover.Membership;
using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Addresses and certificates in membership changes. All members share one template of settings, as pods do.</summary>
public sealed class VoterAddressTests : IAsyncDisposable
{
    private const string Election = "desk";

    private readonly TestCluster _cluster;
    private Action<FailoverOptions> _configure = _ => { };
    private int _commands;

    public VoterAddressTests() => _cluster = new TestCluster(3, failover => failover.AddElection(Election), options =>
    {
        options.ListenAddress = AddressOf(options.Member!);
        _configure(options);
    });

    [Fact]
    public async Task A_wrong_malformed_or_taken_address_is_rejected()
    {
        await StartAsync("n1", "n2", "n3", "n4");

        await RejectAsync(by => new OperatorCommand.AddMember("n4", by) { Address = AddressOf("typo"), DryRun = true }, "does not respond");
        await RejectAsync(by => new OperatorCommand.AddMember("n4", by) { Address = AddressOf("n2") }, "it is the address of n2");
        await RejectAsync(by => new OperatorCommand.MoveMember("n2", AddressOf("typo"), by), "n2 is running, but does not respond");
        await RejectAsync(by => new OperatorCommand.MoveMember("n2", "no-port", by), "must be host:port");
        await _cluster.CrashAsync("n3");
        await RejectAsync(by => new OperatorCommand.MoveMember("n2", AddressOf("n3"), by), "it is the address of n3");
        await DoAsync(by => new OperatorCommand.AddMember("n4", by));
    }

    [Fact]
    public async Task Initial_voters_keep_their_votes_when_all_restart_with_Join()
    {
        await StartAsync("n1", "n2", "n3");
        await Task.WhenAll(_cluster.Names.Select(_cluster.CrashAsync));
        _configure = options =>
        {
            options.Members.Clear();
            _cluster.Names.Select(AddressOf).ToList().ForEach(options.Join.Add);
        };

        await StartAsync("n1", "n2", "n3", "n4");

        await DoAsync(by => new OperatorCommand.AddMember("n4", by));
    }

    [Fact]
    public async Task Addresses_are_corrected_offline_and_then_recorded()
    {
        await StartAsync("n1", "n2", "n3");
        await DoAsync(by => new OperatorCommand.RemoveMember("n3", by));
        await Task.WhenAll(_cluster.Names.Select(_cluster.CrashAsync));
        var moved = new Dictionary<string, string> { ["n1"] = WithOtherPort("n1"), ["n2"] = WithOtherPort("n2") };
        Assert.All(moved.Keys, member => Assert.Null(AddressCorrection.Apply(_cluster.DataDirectory(member), moved, isDryRun: false)));
        _configure = options => options.ListenAddress = moved[options.Member!];

        await StartAsync("n1", "n2");
        await DoAsync(by => new OperatorCommand.MoveMember("n2", moved["n2"], by));

        Assert.Equal(
            moved.Values, Operations("n1").Status.Members.Where(member => !member.IsJoined).Select(member => member.ClusterAddress));

        string WithOtherPort(string member) => $"{HostOf(member)}:7500";
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Certificates_without_the_URI_survive_adding_and_removing_a_voter(bool namesHost)
    {
        var authority = new TestAuthority();
        string[] joining = [$"n4={HostOf("n4")}"];
        _configure = options =>
        {
            var certificate = authority.Issue(namesHost ? HostOf(options.Member!) : options.Member!);
            options.Tls.UseCertificates(() => certificate, () => new X509Certificate2Collection(authority.Root));
            options.ClusterAddress = options.ListenAddress;
            Array.ForEach(joining, options.Tls.JoiningMembers.Add);
        };
        await StartAsync("n1", "n2", "n3", "n4");
        await DoAsync(by => new OperatorCommand.AddMember("n4", by));
        await DoAsync(by => new OperatorCommand.RemoveMember("n4", by));
        await _cluster.WaitUntilAsync(
            () => _cluster.Names.All(member => File.Exists(Path.Combine(_cluster.DataDirectory(member), "former-hosts"))),
            () => "the voters have not stored the former voter");

        joining = [];
        await Task.WhenAll(_cluster.Names.Append("n4").Select(_cluster.CrashAsync));
        await StartAsync("n1", "n2", "n3", "n4");

        await DoAsync(by => new OperatorCommand.AddMember("n4", by));
    }

    [Fact]
    public async Task A_member_that_cannot_reach_the_coordinator_reports_its_address()
    {
        await StartAsync("n1", "n2", "n3");
        await _cluster.JoinAsync("app");
        await _cluster.WaitForCandidatesAsync(Election);

        await _cluster.WaitUntilAsync(
            () =>
            {
                // A busy machine may elect another coordinator at any time.
                var coordinator = Operations("n1").Status.Coordinator ?? "n1";
                _cluster.Network.Partition("app", coordinator);
                _cluster.Names.Where(voter => voter != coordinator).ToList().ForEach(voter => _cluster.Network.Heal("app", voter));
                return Operations("app").Status.Outage?.Contains(
                    $"{coordinator} at {AddressOf(coordinator)}", StringComparison.Ordinal) == true;
            },
            () => $"the outage is '{Operations("app").Status.Outage}'");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private string AddressOf(string member) => _cluster.Network.AddressOf(member).ToString()!;

    private string HostOf(string member) => ((IPEndPoint)_cluster.Network.AddressOf(member)).Address.ToString();

    private IFailoverOperations Operations(string member) => _cluster[member].Operations();

    private async Task StartAsync(params string[] members)
    {
        await Task.WhenAll(members.Select(_cluster.StartAsync));
        await _cluster.WaitForCandidatesAsync(Election);
    }

    private async Task DoAsync(Func<OperatorNote, OperatorCommand> command) => await ExecuteUntilAsync(command, result => result.Done);

    private async Task RejectAsync(Func<OperatorNote, OperatorCommand> command, string reason) =>
        await ExecuteUntilAsync(command, result => !result.Done && result.Message.Contains(reason, StringComparison.Ordinal));

    /// <summary>Repeats an unexpected rejection, because on a busy machine a member may be between two sessions.</summary>
    private async Task ExecuteUntilAsync(Func<OperatorNote, OperatorCommand> command, Func<OperatorResult, bool> isExpected)
    {
        for (var attempt = 1; ; attempt++)
        {
            var note = new OperatorNote("ann", "as planned", $"change-{++_commands}", "test");
            var result = await _cluster["n1"].ExecuteWithRetryAsync(command(note));
            if (isExpected(result))
            {
                return;
            }

            Assert.True(!result.Done && attempt < 5, result.Message);
            await _cluster.WaitForCandidatesAsync(Election);
        }
    }
}
