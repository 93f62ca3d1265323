using System.Text.RegularExpressions;
using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using static Failover.Cli.Tests.Startup.PrintedAdvice;

namespace Failover.Cli.Tests.Startup;

/// <summary>
/// An application follows each startup error as printed, until it leads. The tests are in this project because some advice uses the CLI.
/// </summary>
public sealed class ApplicationAdviceTests : IDisposable
{
    private const string Election = "dispatcher";

    private readonly string _application = $"failover-advice-tests-{Guid.NewGuid():N}";
    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();

    private string[] Voter => ["Failover:Member=n1", $"Failover:Members:n1=127.0.0.1:{_port.Number}", Data];

    private string Data => $"Failover:DataDirectory={_folder.PathOf("data")}";

    private string Join => $"Failover:Join=127.0.0.1:{_port.Number}";

    private string SettingsFile => _folder.PathOf("appsettings.json");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        var defaults = Path.GetFullPath(Path.Combine(DefaultDirectory.Find(_application, "failover", "local")!, "..", ".."));
        if (Directory.Exists(defaults))
        {
            Directory.Delete(defaults, recursive: true);
        }

        _port.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_trial_leads_and_the_only_voter_then_continues_its_terms()
    {
        var trial = Find(await FailAsync([]), "'dotnet run -- ([^']+)'").Split(' ');
        Assert.Equal(1, await LeadAsync(trial));

        Assert.Equal(2, await LeadAsync(RunAlone(await FailAsync([]), _port)));
    }

    [Fact]
    public async Task A_new_only_voter_is_asked_for_a_directory_and_keeps_its_terms_there()
    {
        var alone = RunAlone(await FailAsync([]), _port);

        var setting = Find(await FailAsync(alone), @"Set (\S+) to such a directory");
        string[] deployed = [.. alone, $"Failover:{setting}={_folder.PathOf("volume")}"];

        Assert.Equal(1, await LeadAsync(deployed));
        Assert.Equal(2, await LeadAsync(deployed));
        Assert.False(Directory.Exists(DefaultDirectory.Find(_application, "failover", "local")));
    }

    [Fact]
    public async Task A_replica_that_sets_Join_leads()
    {
        using var voter = await StartAsync([.. Voter, "Failover:Witness=true"]);

        var setting = Find(await FailAsync([]), @"Set (\S+) to the addresses of the voters");

        Assert.Equal(1, await LeadAsync([$"Failover:{setting}=127.0.0.1:{_port.Number}"]));
        await voter.StopAsync(Cancelled);
    }

    [Fact]
    public async Task A_named_member_that_lists_the_voters_leads()
    {
        string[] named = ["Failover:Member=n1", Data];

        var setting = Find(await FailAsync(named), @"list all voters in (\w+), including this one");

        Assert.Equal(1, await LeadAsync([.. named, $"Failover:{setting}=n1=127.0.0.1:{_port.Number}"]));
    }

    [Fact]
    public async Task A_test_host_that_uses_a_cluster_of_one_leads()
    {
        Assert.Equal(nameof(ClusterOfOneExtensions.UseClusterOfOne), Find(await FailAsync([]), @"in a test, call (\w+)"));

        Assert.Equal(1, await LeadAsync([], failover => failover.Services.UseClusterOfOne()));
    }

    [Fact]
    public async Task A_voter_on_a_network_continues_the_terms_in_the_directory_that_the_error_names()
    {
        Assert.Equal(1, await LeadAsync(["--environment", "Development"]));
        string[] voter = [.. Voter.SkipLast(1), "Failover:ClusterAddress=n1.example:7101"];

        var error = await FailAsync(voter);

        var setting = $"Failover:{Find(error, @"name that path in (\S+) on one machine")}={Find(error, "'([^']+)' holds the terms")}";
        Assert.Equal(2, await LeadAsync([.. voter, setting]));
    }

    [Theory]
    [InlineData(@"Set Policy to (\S+) or")]
    [InlineData(@"or set Policy to (\S+)\.")]
    public async Task A_candidate_that_sets_a_policy_leads(string advice)
    {
        string[] settings = [.. Voter, $"Failover:Elections:{Election}:Promotion:Approvals=2"];

        var error = await FailAsync(settings);

        Assert.Equal(1, await LeadAsync([.. settings, $"{Find(error, @"^(\S+) = ")}={Find(error, advice)}"]));
    }

    [Fact]
    public async Task A_candidate_with_one_approval_sets_the_policy_that_waits_for_it()
    {
        string[] settings = [.. Voter, $"Failover:Elections:{Election}:Promotion:Approvals=1"];
        var error = await FailAsync(settings);

        using var host = await StartAsync([.. settings, $"{Find(error, @"^(\S+) = ")}={Find(error, @"Set Policy to (\S+) or")}"]);

        await AssertNeedsApprovalAsync(host);
    }

    [Fact]
    public async Task An_application_with_voters_in_code_passes_its_section_and_gets_its_policy()
    {
        var error = await FailAsync(BuildInCode(passedSection: null));

        using var host = BuildInCode(Find(error, @"Call AddFailover\(builder.Configuration.GetSection\(""(\w+)""\)\) after"));
        await host.StartAsync(Cancelled);

        await AssertNeedsApprovalAsync(host);

        IHost BuildInCode(string? passedSection)
        {
            var builder = CreateBuilder([$"Failover:Elections:{Election}:Promotion:Policy=operator-approved"]);
            builder.Services.AddFailover(TolerantTimings.Apply).AddElection(Election);
            builder.Services.AddFailover(options =>
            {
                options.WarmUp = false;
                options.Member = "n1";
                options.Members["n1"] = $"127.0.0.1:{_port.Number}";
                options.DataDirectory = _folder.PathOf("data");
            });
            if (passedSection is not null)
            {
                builder.Services.AddFailover(builder.Configuration.GetSection(passedSection));
            }

            return builder.Build();
        }
    }

    [Fact]
    public async Task A_replica_whose_file_has_one_value_for_Join_leads_in_the_cluster_of_the_later_source()
    {
        using var production = new ReservedPort();
        using var staging = await StartAsync([.. Voter, "Failover:Witness=true"]);
        WriteSettings($$"""{ "Join": [ "127.0.0.1:{{production.Number}}" ] }""");
        Assert.Contains("with the complete list as one value", await FailAsync([Join]), StringComparison.Ordinal);

        WriteSettings($$"""{ "Join": "127.0.0.1:{{production.Number}}" }""");

        Assert.Equal(1, await LeadAsync([Join]));
        await staging.StopAsync(Cancelled);
    }

    [Fact]
    public async Task A_voter_that_overrides_its_address_with_the_complete_list_remains_one_of_three()
    {
        WriteSettings("""{ "Members": "n1=127.0.0.1:7101,n2=127.0.0.1:7102,n3=127.0.0.1:7103" }""");
        var error = await FailAsync(["Failover:Member=n2", Data, "Failover:Members:n2=127.0.0.1:7202"]);
        var list = Regex.Replace(Find(error, @"with commas: (\S+)"), @"host(\d):7101", "127.0.0.1:720$1");

        using var host = Build(["Failover:Member=n2", Data, $"{Find(error, @"^(\S+) = ")}={list}"], register: null);

        var voters = host.Services.GetRequiredService<ClusterSettings>().InitialVoters;
        Assert.Equal(("n1, n2, n3", "127.0.0.1:7202"), (voters.Names, voters.AddressOf("n2")));
    }

    [Fact]
    public async Task A_candidate_that_chooses_limits_is_asked_for_one()
    {
        string[] settings = [.. Voter, $"Failover:Elections:{Election}:Promotion:Approvals=2"];
        var error = await FailAsync(settings);
        settings = [.. settings, $"{Find(error, @"^(\S+) = ")}={Find(error, @"Set Policy to \S+ or (\S+)\.")}"];

        var limit = Find(await FailAsync(settings), @"^(\S+) = .* needs a limit");

        Assert.Equal(1, await LeadAsync([.. settings, $"{limit}=3"]));
    }

    [Fact]
    public async Task A_voter_with_the_printed_certificates_leads_and_admits_a_replica_with_its_own()
    {
        string[] voter = [.. Voter, $"Failover:ListenAddress=0.0.0.0:{_port.Number}"];
        voter = [.. voter, .. await CreateCertificatesAsync(await FailAsync(voter), _folder.PathOf("certs"))];
        Assert.Equal(1, await LeadAsync(voter));

        using var witness = await StartAsync([.. voter, "Failover:Witness=true"]);
        using var port = new ReservedPort();
        string[] replica = [Join, $"Failover:ListenAddress=0.0.0.0:{port.Number}"];

        Assert.Equal(2, await LeadAsync([.. replica, .. await CreateCertificatesAsync(await FailAsync(replica), _folder.PathOf("certs"))]));
        await witness.StopAsync(Cancelled);
    }

    [Fact]
    public async Task A_voter_whose_certificates_are_optional_leads_once_they_are_required()
    {
        string[] voter = [.. Voter, $"Failover:ListenAddress=0.0.0.0:{_port.Number}"];
        var certificates = await CreateCertificatesAsync(await FailAsync(voter), _folder.PathOf("certs"));
        voter = [.. voter, .. certificates, "Failover:Tls:Mode=Optional"];

        var setting = Find(await FailAsync(voter), @"Set (\S+ to \S+) once").Replace(" to ", "=", StringComparison.Ordinal);

        Assert.Equal(1, await LeadAsync([.. voter, setting]));
    }

    [Fact]
    public async Task A_voter_that_trusts_its_network_leads()
    {
        string[] voter = [.. Voter, $"Failover:ListenAddress=0.0.0.0:{_port.Number}"];

        var setting = Find(await FailAsync(voter), @"^(\S+) = .* set this to true");

        Assert.Equal(1, await LeadAsync([.. voter, $"{setting}=true"]));
    }

    [Fact]
    public async Task Settings_that_move_to_the_declared_name_apply_again()
    {
        var declared = Find(await FailAsync([.. Voter, "Failover:Elections:jobs:Promotion:Policy=operator-approved"]), @"code declares (\w+)");

        using var host = await StartAsync([.. Voter, $"Failover:Elections:{declared}:Promotion:Policy=operator-approved"]);

        await AssertNeedsApprovalAsync(host);
    }

    [Fact]
    public async Task A_front_end_that_declines_the_election_leaves_it_to_the_worker_with_the_same_settings()
    {
        const string Shared = "Failover:Elections:jobs:Promotion:Policy=automatic";
        var error = await FailAsync([.. Voter, Shared]);
        var declined = Find(error, @"another program does the work, call AddElection\(""(\w+)"", e => e.Candidate = false\)");
        var accepted = Find(error, @"this one does, call AddElection\(""(\w+)""\)");

        using var frontEnd = await StartAsync([.. Voter, Shared], failover => failover.AddElection(declined, e => e.Candidate = false));
        await TermOfAsync(frontEnd, Election);
        using var worker = await StartAsync([Join, Shared], failover => failover.AddElection(accepted));

        Assert.Equal(1, await TermOfAsync(worker, "jobs"));
        await worker.StopAsync(Cancelled);
        await frontEnd.StopAsync(Cancelled);
    }

    [Theory]
    [InlineData("Failover:Elections:jobs:Promotion:Policy=automatic")]
    [InlineData("Failover:Labels:role=any")]
    public async Task A_front_end_with_only_a_handler_follows_the_worker_once_it_declines_the_election(string shared)
    {
        var error = await FailAsync(Build([.. Voter, shared], failover => failover.AddLeadershipHandler<Listener>("jobs")));
        var declined = Find(error, @"another program does the work, call AddElection\(""(\w+)"", e => e.Candidate = false\)");

        using var frontEnd = await StartAsync(
            [.. Voter, shared],
            failover => failover.AddLeadershipHandler<Listener>("jobs").AddElection(declined, e => e.Candidate = false));
        await TermOfAsync(frontEnd, Election);
        using var worker = await StartAsync([Join, shared], failover => failover.AddElection("jobs"));

        Assert.Equal(1, await TermOfAsync(worker, "jobs"));
        await worker.StopAsync(Cancelled);
        await frontEnd.StopAsync(Cancelled);
    }

    /// <summary>Waits until the host leads under operator approval, and stops it.</summary>
    private static async Task AssertNeedsApprovalAsync(IHost host)
    {
        Assert.Equal(1, await TermOfAsync(host, Election));
        var operations = host.Services.GetRequiredService<IFailoverOperations>();
        await Eventually.TrueAsync(() => operations.Status.Elections is [{ Policy.Name: PromotionPolicy.OperatorApprovedName }]);
        await host.StopAsync(Cancelled);
    }

    private static async Task<long> TermOfAsync(IHost host, string election) =>
        (await host.Services.GetRequiredKeyedService<ILeaderElection>(election).WaitForLeadershipAsync(Cancelled).SoonAsync()).Term;

    /// <summary>Returns the only error with which the application fails to start.</summary>
    private static async Task<string> FailAsync(IHost host)
    {
        using (host)
        {
            return Assert.Single((await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Cancelled))).Failures);
        }
    }

    private Task<string> FailAsync(string[] arguments) => FailAsync(Build(arguments, register: null));

    /// <summary>Runs the application until it leads, and returns its term.</summary>
    private async Task<long> LeadAsync(string[] arguments, Action<IFailoverBuilder>? register = null)
    {
        using var host = await StartAsync(arguments, register);
        var term = await TermOfAsync(host, Election);
        await host.StopAsync(Cancelled);
        return term;
    }

    private async Task<IHost> StartAsync(string[] arguments, Action<IFailoverBuilder>? register = null)
    {
        var host = Build(arguments, register);
        await host.StartAsync(Cancelled);
        return host;
    }

    private IHost Build(string[] arguments, Action<IFailoverBuilder>? register)
    {
        var builder = CreateBuilder(arguments);
        var failover = builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection(Election);
        builder.Services.AddFailover(TolerantTimings.Apply);
        register?.Invoke(failover);
        return builder.Build();
    }

    private HostApplicationBuilder CreateBuilder(string[] arguments)
    {
        var configuration = new ConfigurationManager();
        configuration.AddJsonFile(SettingsFile, optional: true);
        return Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings
        {
            ApplicationName = _application,
            Configuration = configuration,
            Args = ["Failover:WarmUp=false", .. arguments],
        });
    }

    private void WriteSettings(string section) => File.WriteAllText(SettingsFile, $$"""{ "Failover": {{section}} }""");

    private sealed class Listener : ILeadershipHandler;
}
