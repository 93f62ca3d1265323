using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Xunit.Sdk;

namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>What thread pool starvation costs, with real processes and pools that keep adding threads.</summary>
[Collection<MemberProcesses>]
public sealed class StarvationMatrixTests
{
    /// <summary>A regular expression that limits a run to the cells whose names it matches.</summary>
    private const string CellsVariable = "FAILOVER_TEST_STARVATION_CELLS";

    /// <summary>Starved members mostly sleep. On Windows, though, each child's output blocks two of this process's pool threads.</summary>
    private static readonly int ConcurrentCells = OperatingSystem.IsWindows() ? 1 : 4;

    [CiFact]
    public Task The_main_cells_have_their_documented_outcomes() => RunAsync(StarvationMatrix.Cells.Where(cell => cell.IsDefault));

    /// <summary>One cell needs two Raft elections within a lease, and on an overloaded machine each takes several attempts.</summary>
    [IdleFact]
    public Task The_other_cells_have_their_documented_outcomes() => RunAsync(StarvationMatrix.Cells.Where(cell => !cell.IsDefault));

    [Fact]
    public void The_manual_has_exactly_the_costs_that_the_cells_expect()
    {
        var documented = File.ReadLines(Path.Combine(Repository.Root, "docs", "design", "leases.md"))
            .SkipWhile(line => !line.StartsWith("| Situation | Leases that expire |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'));

        var expected = StarvationMatrix.Cells.Select(cell => cell.Cost.TableRow).Distinct();

        Assert.Equal(expected.Order(StringComparer.Ordinal), documented.Order(StringComparer.Ordinal));
    }

    private static async Task RunAsync(IEnumerable<StarvationCell> cells)
    {
        var pattern = Environment.GetEnvironmentVariable(CellsVariable) ?? "";
        StarvationCell[] selected = [.. cells.Where(cell => Regex.IsMatch(cell.Name, pattern))];
        Assert.SkipWhen(selected.Length == 0, $"{CellsVariable} matches none of these cells.");

        using var starting = new SemaphoreSlim(1);
        var failures = new ConcurrentQueue<string>();
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ConcurrentCells,
            CancellationToken = TestContext.Current.CancellationToken,
        };
        await Parallel.ForEachAsync(selected, options, async (cell, _) =>
        {
            if (await FindFailureAsync(cell, starting) is { } failure)
            {
                failures.Enqueue($"Cell '{cell.Name}': {failure}");
            }
        });

        Assert.True(failures.IsEmpty, string.Join("\n\n", failures));
    }

    /// <summary>Returns null if the cell has its expected outcome. A failure must not end the other cells.</summary>
    private static async Task<string?> FindFailureAsync(StarvationCell cell, SemaphoreSlim starting)
    {
        await using var run = new CellRun(cell);
        try
        {
            var outcome = await StartAndObserveAsync(cell, run, starting);
            var delay = run.SuccessorDelay is { } after ? $" ({after.TotalSeconds:F1} s)" : "";
            TestContext.Current.TestOutputHelper?.WriteLine($"{cell.Name}: {outcome}{delay}");
            return outcome == cell.Expected ? null : $"expected [{cell.Expected}], but observed [{outcome}]\n{run.Describe()}";
        }
        catch (XunitException error)
        {
            return error.Message;
        }
    }

    /// <summary>Clusters start one at a time, because the JIT needs every core.</summary>
    private static async Task<StarvationOutcome> StartAndObserveAsync(StarvationCell cell, CellRun run, SemaphoreSlim starting)
    {
        await starting.WaitAsync(TestContext.Current.CancellationToken);
        try
        {
            await run.StartAsync();
            if (cell.NeedsFreeCores)
            {
                return await run.ObserveAsync();
            }
        }
        finally
        {
            starting.Release();
        }

        return await run.ObserveAsync();
    }
}
