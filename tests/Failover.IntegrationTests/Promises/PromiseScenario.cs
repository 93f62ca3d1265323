using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>One cluster and one seed: a series of episodes, each followed by the end of all faults and by the checks.</summary>
internal static class PromiseScenario
{
    /// <summary>An unplanned failure on a busy machine can keep an episode from reaching its situation, so it is repeated.</summary>
    private const int MaxAttempts = 5;

    /// <summary>The situations that an episode brings about.</summary>
    public static IReadOnlyList<Situation> Episodes { get; } =
        [.. Enum.GetValues<Situation>().Where(situation => situation <= Situation.RandomFaultsOfApplication)];

    /// <summary>Runs every episode in an order that the seed selects, and the random faults of the cluster twice.</summary>
    public static Task RunAsync(Journal journal)
    {
        Situation[] episodes = [.. Episodes, Situation.RandomFaults];
        new Random(journal.Seed).Shuffle(episodes);
        return RunAsync(journal, episodes);
    }

    public static async Task RunAsync(Journal journal, IEnumerable<Situation> episodes)
    {
        var random = new Random(journal.Seed);
        await using var console = new OperatorConsole(journal);
        await console.StartAsync();
        var application = new Application(journal.Seed, console.Webhook, new KeyStore(), new ProblemLog());
        var safety = new SafetyChecker(journal) { ComparisonInterval = 64 };
        await using var cluster = new RandomCluster(Application.InitialVoters.Length, journal, safety, application.Register);
        await using var observer = new Observer(application, journal);
        var operators = new Operators(application, journal);
        var auditor = new Auditor(cluster, application, observer, console, operators, journal);
        var faults = new FaultInjector(cluster, random, journal);
        var churn = new KeyChurn(application.Keys, random, journal);
        var failures = new FaultEpisodes(cluster, application, operators, auditor, random, journal);
        var maintenance = new MaintenanceEpisodes(application, operators, churn, random, journal);
        var sources = new KeySourceEpisodes(cluster, application, operators, auditor, random, journal);
        var cli = new CliOperators(application, operators, console, journal);
        var commands = new CommandEpisodes(cluster, application, cli, auditor, churn, journal);
        var chance = new RandomEpisode(application, operators, faults, churn, random);
        var actions = new Dictionary<Situation, Func<Task<bool>>>
        {
            [Situation.RandomFaults] = chance.RunAsync,
            [Situation.FailureAfterReportedVacancy] = failures.FailAfterReportedVacancyAsync,
            [Situation.LeaveWithoutSession] = failures.LeaveWithoutSessionAsync,
            [Situation.RejoinAfterRejection] = failures.RejoinAfterRejectionAsync,
            [Situation.MajorityLost] = failures.LoseMajorityAsync,
            [Situation.RegistrationRejected] = failures.RejectRegistrationAsync,
            [Situation.MaintenanceByOneOperator] = maintenance.MaintainWithOneOperatorAsync,
            [Situation.MaintenanceByTwoOperators] = maintenance.MaintainWithTwoOperatorsAsync,
            [Situation.PlanChangedBetweenApprovals] = maintenance.ChangePlanBetweenApprovalsAsync,
            [Situation.ReplacementBetweenApprovals] = commands.ReplaceBetweenApprovalsAsync,
            [Situation.DrainOfSlowServices] = commands.DrainSlowServicesAsync,
            [Situation.KeySourcesFail] = sources.FailAndRestartAsync,
            [Situation.KeySourcesReturnNothing] = sources.ReturnNothingAsync,
            [Situation.KeySourcesDiffer] = sources.DifferAsync,
            [Situation.ManyKeysVacant] = sources.VacateManyKeysAsync,
            [Situation.RandomFaultsOfApplication] = () => chance.RunWithApplicationFaultsAsync(sources),
        };

        await auditor.SettleAsync();
        foreach (var episode in episodes)
        {
            var isReached = false;
            for (var attempt = 1; attempt <= MaxAttempts && !isReached && !journal.HasFindings; attempt++)
            {
                journal.Step($"episode {episode}, attempt {attempt}");
                isReached = await actions[episode]();
                await faults.HealAsync();
                application.Repair();
                await auditor.SettleAsync();
            }

            if (isReached)
            {
                journal.Marks.Enqueue(episode.ToString());
            }
        }

        auditor.MarkHistory();
    }
}
