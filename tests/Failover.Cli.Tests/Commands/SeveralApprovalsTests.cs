namespace Failover.Cli.Tests.Commands;

/// <summary>What the CLI reports about elections whose policy requires two approvals.</summary>
public sealed class SeveralApprovalsTests
{
    private const string Voided = "the previous leader's reachability changed";

    private static readonly PromotionPolicy Policy = new() { Name = PromotionPolicy.OperatorApprovedName, Approvals = 2 };
    private static readonly Approval ByAlice = new("n2", Force: false, new OperatorNote("alice", null, "key"), FakeCluster.Now);

    [Theory]
    [InlineData(0, "", "3 requests approved. Promoted: 0. Still without a leader until another operator approves: 3.")]
    [InlineData(2, "", "3 requests approved. Promoted: 2. Still without a leader until another operator approves: 1.")]
    [InlineData(3, "", "3 requests approved. Promoted: 3.")]
    [InlineData(3, " --dry-run", "3 requests would be approved. Would be promoted: 3.")]
    public async Task The_last_line_of_approve_states_what_was_promoted_and_what_waits(int promoted, string option, string expected)
    {
        await using var member = await StartAsync(Tenants(Request()));
        var results = Enumerable.Range(0, 3).Select(key => new OperatorResult("k", OperatorOutcome.Done, "done", $"tenant~{key}", key < promoted ? 6 : 5));
        member.Always("POST bulk/approve", Reply.Json(new BulkResult { Results = [.. results] }, FailoverJson.Default.BulkResult));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync($"approve tenant --yes{option}".Split(' ')));

        Assert.Equal(expected, tool.Out.Text.TrimEnd().Split('\n')[^1]);
    }

    [Theory]
    [InlineData("status", "n1 crashed; 3 elections await approval (1 of 2 approvals, by alice).")]
    [InlineData("status --name tenant~0", "request 7 awaits approval (1 of 2 approvals, by alice)")]
    [InlineData("status --name tenant~0", "candidate n2 (1 of 2 approvals, by alice).")]
    [InlineData("requests", "1 of 2 (alice)")]
    [InlineData("approve tenant --dry-run", "1 of 2 (alice)")]
    public async Task The_count_and_the_approvers_are_shown(string line, string expected)
    {
        await using var member = await StartAsync(Tenants(Request() with { Approvals = [ByAlice] }));

        Assert.Contains(expected, await RunAsync(member, line), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", "alice's approval of 3 requests")]
    [InlineData("requests", "alice's approval of 3 requests")]
    [InlineData("approve tenant --yes", "alice's approval of 3 requests")]
    [InlineData("approve tenant~0 --yes", "alice's approval")]
    public async Task A_voided_approval_is_reported_with_its_cause(string line, string subject)
    {
        var evidence = Request().Evidence with { VoidedApprovals = [new LapsedApproval("alice", Voided)] };
        await using var member = await StartAsync(Tenants(Request() with { Evidence = evidence }));

        Assert.Contains($"{subject} was voided, because {Voided}.", await RunAsync(member, line), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_status_does_not_count_requests_without_a_candidate_as_awaiting_approval()
    {
        await using var member = await StartAsync(Tenants(Request() with { Candidate = null }));

        var output = await RunAsync(member, "status");

        Assert.Contains("3 awaiting a candidate and then approval", output, StringComparison.Ordinal);
        Assert.DoesNotContain("3 awaiting approval", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_status_shows_a_drain_that_awaits_another_operator()
    {
        var drain = new PendingPlan { Member = "n2", ApprovedBy = ["alice"], ApprovalsNeeded = 2, ExpiresAt = FakeCluster.Now.AddHours(1) };
        await using var member = await StartAsync(new FakeCluster().Status with { PendingPlans = [drain] });

        Assert.Contains(
            "The drain of n2 has 1 of 2 approvals, by alice, and n2 still leads. " +
            "Another operator must run 'failover drain n2 --approve --reason TEXT' before 13:00 UTC.",
            await RunAsync(member, "status"),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("approve tenant --member n2 --yes", "To promote n2, replace --member with --candidate.")]
    [InlineData("reject tenant --member n2 --reason x --yes", "failover requests")]
    [InlineData("requests --member n2", "failover requests")]
    public async Task A_member_that_was_meant_as_the_successor_is_explained(string line, string advice)
    {
        await using var member = await StartAsync(Tenants(Request()));

        var output = await RunAsync(member, line);

        Assert.Contains("for the elections that n2 led last. --member names the previous leader.", output, StringComparison.Ordinal);
        Assert.Contains(advice, output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("promote dispatcher n2 --reason x --yes")]
    [InlineData("promote dispatcher n2 --force --reason x --yes")]
    [InlineData("hand-over dispatcher --target n2 --yes")]
    public async Task A_command_that_one_operator_cannot_run_advises_a_resignation(string line)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Led("n1", 5) with { Policy = Policy } });
        member.Always($"POST elections/dispatcher/{line.Split(' ')[0]}", Reply.Problem(409, OperatorOutcome.Conflict, "rejected"));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync(line.Split(' ')));

        Assert.Contains("failover resign dispatcher --reason TEXT", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("2 operators must each run: failover approve dispatcher --candidate n2", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotMatch("hand-over|--force", tool.Error.Text);
    }

    [Theory]
    [InlineData("policy set tenant~0 --approvals 1", "of tenant~0 from 2 to 1.")]
    [InlineData("policy set tenant --approvals 1", "of tenant~0, tenant~1 and 1 more from 2 to 1.")]
    [InlineData("policy set tenant~0 --name automatic", "of tenant~0 from 2 to 0.")]
    [InlineData("policy reset tenant~0", "of tenant~0 from 2 to 0.")]
    [InlineData("policy set tenant~0 --approvals 3", null)]
    [InlineData("policy set tenant~0 --request-timeout 5m", null)]
    public async Task A_policy_change_warns_before_the_prompt_if_it_lowers_the_approvals(string line, string? expected)
    {
        await using var member = await StartAsync(Tenants(Request()));
        var tool = new Tool(member) { Answer = "n" };

        Assert.Equal(1, await tool.RunAsync($"{line} --reason x".Split(' ')));

        Assert.Contains("[y/N]", tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal(expected is not null, tool.Out.Text.Contains($"This lowers the required approvals {expected}", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("status", "failover approve --member n1 --candidate n3")]
    [InlineData("status", "failover approve 'tenant~0' --candidate n3")]
    [InlineData("status", "(n3 has 1 of 2 approvals, by alice)")]
    [InlineData("requests", "failover approve --all --candidate n3")]
    [InlineData("requests tenant~0", "failover approve 'tenant~0' --candidate n3")]
    public async Task Hints_offer_the_approved_candidate_without_force(string line, string expected)
    {
        await using var member = await StartAsync(Tenants(ForcedAlternative()));

        var output = await RunAsync(member, line);

        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.DoesNotMatch("failover approve.*--force", output);
    }

    [Theory]
    [InlineData("", "n3", "promote n3 in tenant~0 (--candidate n3) instead of the proposed n2?")]
    [InlineData(" --candidate n2", "n2", "approving n2 would split the approvals")]
    [InlineData(" --candidate n3 --yes", "n3", "")]
    [InlineData(" --request 7 --revision 2 --yes", null, "")]
    public async Task The_prompt_offers_the_approved_candidate_and_an_explicit_choice_stands(string options, string? sent, string shown)
    {
        await using var member = await StartAsync(Tenants(ForcedAlternative()));
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(0, await tool.RunAsync($"approve tenant~0{options}".Split(' ')));

        var body = Assert.Single(member.Acts).Json;
        Assert.Equal((sent, false), ((string?)body["candidate"], (bool?)body["force"] ?? false));
        Assert.Contains(shown, tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_retry_of_a_stale_approval_keeps_the_offered_candidate()
    {
        await using var member = await StartAsync(Tenants(ForcedAlternative()));
        member.Always("POST elections/tenant~0/approve", Reply.Problem(409, OperatorOutcome.Stale, "revised"));
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(4, await tool.RunAsync("approve", "tenant~0"));

        Assert.Contains("--candidate n3 --request 7 --revision 2", tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tenant~0 --yes", "(?s)agree on n3: .*--candidate n3 --request 7 --revision 2.*anyway: .*--candidate n2 --request 7")]
    [InlineData("tenant~0 --candidate n2 --yes", "n3 is already approved by alice")]
    [InlineData("--all --yes", "(?s)use --candidate n3.*Not approved: 3 of 3 requests")]
    [InlineData("--requests 7:2 --yes", "use --candidate n3")]
    public async Task An_unintended_split_is_a_conflict(string arguments, string expected)
    {
        await using var member = await StartAsync(Tenants(ForcedAlternative()));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync($"approve {arguments}".Split(' ')));

        Assert.Empty(member.Acts);
        Assert.Matches(expected, tool.Out.Text + tool.Error.Text);
    }

    [Theory]
    [InlineData("status", true, "n3 has 1 of 2 approvals, by alice; n2 has 1 of 2 approvals, by bob", "failover reject tenant~0")]
    [InlineData("requests", true, "1 of 2 (alice for n3, bob for n2)", "failover reject tenant~0")]
    [InlineData("status", false, "n3 has 1 of 2 approvals", "failover policy set tenant~0 --approvals 1")]
    [InlineData("requests tenant~0", false, "1 of 2 for n3, 1 of 2 for n2", "failover policy set tenant~0 --approvals 1")]
    public async Task A_split_is_counted_by_candidate_and_names_the_way_out(string line, bool isN3Eligible, string counts, string remedy)
    {
        var request = ForcedAlternative();
        var status = Tenants(request with
        {
            Approvals = [.. request.Approvals, ByAlice with { By = new OperatorNote("bob", null, "other") }],
            Evidence = request.Evidence with { Candidates = [FakeCluster.Candidate("n2", 1), FakeCluster.Candidate("n3", 2)] },
        });
        CandidateReport[] live =
            [FakeCluster.Candidate("n2", null), FakeCluster.Candidate("n3", null, isN3Eligible ? null : "it is drained")];
        await using var member = await StartAsync(
            status with { Elections = [.. status.Elections.Select(election => election with { Candidates = live })] });

        var output = await RunAsync(member, line);

        Assert.Contains(counts, output, StringComparison.Ordinal);
        Assert.Contains(remedy, output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status", 0)]
    [InlineData("requests", 0)]
    [InlineData("requests tenant~0", 0)]
    [InlineData("approve tenant~0 --yes", 4)]
    public async Task The_request_of_a_paused_election_advises_resume(string line, int exitCode)
    {
        var status = Tenants(Request());
        await using var member = await StartAsync(
            status with { Elections = [.. status.Elections.Select(election => election with { Pause = new Pause(ByAlice.By, null) })] });
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync(line.Split(' ')));

        Assert.Contains("failover resume 'tenant~0'", tool.Out.Text + tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("failover approve", tool.Out.Text + tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(OperatorOutcome.Unknown, 3)]
    [InlineData(OperatorOutcome.Conflict, 4)]
    public async Task A_resignation_that_the_leader_ignores_advises_ending_its_process(OperatorOutcome outcome, int exitCode)
    {
        var resigning = FakeCluster.Led("n1", 5) with { Policy = Policy, HandOver = new(null, "n1", ByAlice.By) { IsResignation = true } };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = resigning });
        var result = new OperatorResult("key", outcome, "timed out", "dispatcher");
        member.Always("POST elections/dispatcher/resign", Reply.Json(result, FailoverJson.Default.OperatorResult));
        var tool = new Tool(member);

        Assert.Equal(exitCode, await tool.RunAsync("resign", "dispatcher", "--reason", "hung", "--yes"));

        Assert.Contains("If a leader service ignores cancellation, end the process of n1.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_timeout_without_a_coordinator_is_not_blamed_on_the_leader()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Led("n1", 5) with { HandOver = new(null, "n1", ByAlice.By) } };
        await using var member = await StartAsync(cluster.Status with { Coordinator = null });
        member.Always("POST elections/dispatcher/hand-over", Reply.Problem(504, OperatorOutcome.Unknown, "no response from n2, n3"));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("hand-over", "dispatcher", "--yes", "--timeout", "1s"));

        Assert.DoesNotContain("end the process", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("The command was sent but not confirmed.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("no response from n2, n3", tool.Error.Text, StringComparison.Ordinal);
    }

    private static PromotionRequest ForcedAlternative() => Request() with { Approvals = [ByAlice with { Candidate = "n3", Force = true }] };

    private static PromotionRequest Request() => FakeCluster.Request(revision: 2, number: 7, "n2") with { ApprovalsNeeded = 2 };

    private static ClusterStatus Tenants(PromotionRequest request) => new FakeCluster().Status with
    {
        Elections =
        [
            .. Enumerable.Range(0, 3).Select(key => FakeCluster.Vacant() with
            {
                Name = $"tenant~{key}",
                Policy = Policy,
                ConfiguredPolicy = PromotionPolicy.Automatic,
                Request = request with { Election = $"tenant~{key}", Number = request.Number + key },
            }),
        ],
    };

    private static async Task<FakeMember> StartAsync(ClusterStatus status)
    {
        var member = await FakeMember.StartAsync();
        member.Always("GET status", Reply.Json(status, FailoverJson.Default.ClusterStatus));
        foreach (var election in status.Elections)
        {
            member.Always($"GET elections/{election.Name}", Reply.Json(election, FailoverJson.Default.ElectionStatus));
        }

        return member;
    }

    private static async Task<string> RunAsync(FakeMember member, string line)
    {
        var tool = new Tool(member);
        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));
        return tool.Out.Text;
    }
}
