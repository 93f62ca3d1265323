using Failover.Chaos.Faults;
using Failover.Chaos.Plans;
using TaskDispatch.Records;

namespace Failover.Chaos.Rounds;

/// <summary>
/// Runs rounds of each group in sequence, with consecutive seeds. The optional callback runs after each round, so that results can be
/// saved even if the run is interrupted.
/// </summary>
internal sealed class ChaosRun(int seed, Action<string> log, Func<ChaosRun, Task>? afterRound = null)
{
    private static readonly TimeSpan MaxRoundLength = TimeSpan.FromSeconds(90);

    private readonly List<RoundResult> _rounds = [];
    private readonly long _began = BootClock.NowNanoseconds;

    public int Seed => seed;

    /// <summary>See <see cref="RoundSettings.OnlyFault"/>.</summary>
    public FaultKind? OnlyFault { get; init; }

    public IReadOnlyList<RoundResult> Rounds => _rounds;

    public TimeSpan Elapsed => TimeSpan.FromSeconds((BootClock.NowNanoseconds - _began) / 1e9);

    /// <summary>The number of rounds that a harness error aborted.</summary>
    public int TestFaults => _rounds.Count(round => round.TestFault is not null);

    /// <summary>
    /// Runs rounds until the time is up, a fault cannot be set up or, by default, a violation occurs. Skips groups that cannot run here.
    /// </summary>
    public async Task RunAsync(TimeSpan length, IReadOnlyList<FaultGroup> groups, bool continueAfterViolation = false)
    {
        FaultGroup[] possible = [.. groups.Where(group => Nemeses.SkipReason(group) is null)];
        var left = length;
        for (var number = 0; left > TimeSpan.Zero; number++)
        {
            var rounds = Math.Max(1, possible.Length - number);
            var settings = new RoundSettings(
                possible[number % possible.Length],
                unchecked(seed + number),
                left / rounds < MaxRoundLength ? left / rounds : MaxRoundLength)
            {
                OnlyFault = OnlyFault,
            };
            var result = await RunRoundAsync(settings);
            _rounds.Add(result);
            if (afterRound is not null)
            {
                await afterRound(this);
            }

            if (result.IsSetupFailure)
            {
                // The verdict prints the message, unless it has another problem to quote.
                if (TestFaults > 1 || _rounds.Any(round => round.Violations.Count > 0))
                {
                    log($"  HARNESS ERROR {result.TestFault}");
                }

                return;
            }

            if (result.Violations.Count > 0 && !continueAfterViolation)
            {
                return;
            }

            left = length - Elapsed;
        }
    }

    /// <summary>Runs one round with a fault of each group.</summary>
    public async Task RunMixedAsync(TimeSpan length, IReadOnlyList<FaultGroup> groups) =>
        _rounds.Add(await RunRoundAsync(new RoundSettings(groups[0], seed, length) { Also = [.. groups.Skip(1)] }));

    private async Task<RoundResult> RunRoundAsync(RoundSettings settings)
    {
        var round = new Round(settings, log);
        try
        {
            return await round.RunAsync();
        }
        catch (Exception error) when (!round.IsSetUp)
        {
            return RoundResult.OfTestFault(settings, Round.DescribeSetupFailure(error)) with { IsSetupFailure = true };
        }
        catch (Exception error)
        {
            // The checks or the cleanup failed, so the round has no other result.
            log($"  HARNESS ERROR {error}");
            return RoundResult.OfTestFault(settings, $"{error}");
        }
    }
}
