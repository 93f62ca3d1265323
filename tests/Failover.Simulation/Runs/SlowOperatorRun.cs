using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// Two operators read a request, and each approves that revision one to ten minutes later. Only immaterial changes happen meanwhile, so
/// their first attempt must promote the proposed session. In every fourth run, two others also approve a session that they have not seen,
/// for <see cref="Checks.ApprovalCheck"/> to judge.
/// </summary>
internal sealed class SlowOperatorRun(World world, Prng random)
{
    private const long Second = 1_000_000;
    private const long Minute = 60 * Second;
    private const int Voters = 5;

    private static readonly VacancyCause[] Causes = [VacancyCause.CrashConfirmed, VacancyCause.ServiceFailed, VacancyCause.Operator];

    private MemberProcess Newest => world.Processes.MaxBy(process => process.State.Index)!;

    private ElectionState Election => Newest.State.Elections["e1"];

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed, Coverage coverage)
    {
        var random = new Prng(seed);

        // The non-voting members have priority 1, so the candidates are equal except for the first voter, which may be preferred.
        var settings = new WorldSettings
        {
            Members = Voters,
            Joined = 2,
            Elections = 1,
            Witness = -1,
            Lease = TimeSpan.FromSeconds(2),
            ConfirmCrashes = true,
            ClockRates = [.. Enumerable.Range(0, Voters).Select(_ => random.Between(-9_900, 9_900))],
            DriftIsTolerated = true,
            LeaderNoticesLostQuorum = true,
            ElectsEarly = true,
            MaxDelay = 1_500,
            Priorities = [random.Chance(50) ? 2 : 1, 1, 1, 1, 1],
        };
        try
        {
            var run = new SlowOperatorRun(new World(settings, ~seed, coverage, trace: false), random);
            run.Play(Causes[seed % (ulong)Causes.Length], approvesUnseen: seed % 4 == 0);
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new InvariantViolation("slow operators", otherwise);
        }
    }

    private void Play(VacancyCause cause, bool approvesUnseen)
    {
        var oldLeader = StartCluster();
        EndLeadership(oldLeader, cause);
        var request = ReadRequest();
        if (approvesUnseen)
        {
            ApproveUnseenSession(request, oldLeader);
            request = ReadRequest();
        }

        var proposed = world.Processes.Single(process => process.Session.Id == request.Candidate);
        var changes = new ImmaterialChanges(world, random, spared: [oldLeader, proposed]);
        var readAt = world.Scheduler.Now;
        long[] delays = [random.Between(Minute, 10 * Minute), random.Between(Minute, 10 * Minute)];
        if (random.Chance(70))
        {
            changes.StartPositionReports();
        }

        changes.RunUntil(readAt + delays.Min());
        Submit(ApprovalOf("ann", request));
        changes.RunUntil(readAt + delays.Max());
        Submit(ApprovalOf("bob", request));

        Require(
            proposed.Leaderships.IsHeld("e1", out _) && Election.Leader == request.Candidate,
            $"two approvals of revision {request.Revision} did not promote {request.Candidate}: {DecisionRules.Describe(Election)}");
        world.Coverage.Mark($"slow approval after {cause}");
    }

    /// <summary>Returns the leader, under a policy that requires two approvals.</summary>
    private MemberProcess StartCluster()
    {
        foreach (var host in world.AllHosts)
        {
            world.Scheduler.After(random.Between(0, Second), () => world.StartProcess(host));
        }

        Wait(5 * Second);
        var leader = random.Chance(50) ? world.Hosts[0] : world.Joined[0];
        Submit(new OperatorCommand.HandOverLeadership("e1", leader.Member, NoteOf("ann")));
        Submit(new OperatorCommand.SetPolicy("e1", new PromotionPolicy(PromotionPolicy.OperatorApprovedName, 2), NoteOf("ann")));
        Require(Election.Leader?.Member == leader.Member, "the handover has failed");
        return leader.Process!;
    }

    private void EndLeadership(MemberProcess leader, VacancyCause cause)
    {
        switch (cause)
        {
            case VacancyCause.CrashConfirmed:
                leader.Die(silently: false);
                break;
            case VacancyCause.ServiceFailed:
                leader.Post(_ => leader.Session.Resign("e1", Election.Term, cause, "its service threw", 30_000));
                break;
            default:
                Submit(new OperatorCommand.ResignLeader("e1", NoteOf("ann")));
                break;
        }
    }

    private PromotionRequest ReadRequest()
    {
        Wait(5 * Second);
        Require(Election.Request is { Candidate: not null }, "no request proposes a candidate");
        return Election.Request!;
    }

    /// <summary>A standby restarts after the first approval, so the request is not revised. A non-voting one gets a new name.</summary>
    private void ApproveUnseenSession(PromotionRequest request, MemberProcess oldLeader)
    {
        Submit(ApprovalOf("cyd", request));
        var standby = world.AllHosts.Last(host => host != oldLeader.Host && host.Member != request.Candidate?.Member);
        standby.Process!.Die(silently: false);
        Wait(5 * Second);
        standby.Member = standby.CanVote ? standby.Member : "replacement";
        world.StartProcess(standby);
        Wait(5 * Second);

        // Sent together, because the coordinator would void a single accepted approval of that session at its next review.
        Submit(ApprovalOf("dan", request, standby.Member), ApprovalOf("eve", request, standby.Member));

        var isListed = Election.Request?.Evidence.Candidates.Any(report => report.Session == standby.Process!.Session.Id);
        Require(isListed == true, "the request does not list the session that the operators chose");
        world.Coverage.Mark("approval of an unseen session rejected");
    }

    private OperatorCommand.Approve ApprovalOf(string actor, PromotionRequest request, string? candidate = null) =>
        new("e1", request.Number, request.Revision, candidate, false, NoteOf(actor));

    private OperatorNote NoteOf(string actor) => new(actor, "reviewed", $"{random.NextGuid()}", "password");

    private void Submit(params OperatorCommand[] commands)
    {
        var process = Newest;
        foreach (var command in commands)
        {
            process.Post(_ => process.Session.Submit(command));
        }

        Wait(Second);
    }

    private void Wait(long time) => world.Scheduler.RunUntil(world.Scheduler.Now + time);
}
