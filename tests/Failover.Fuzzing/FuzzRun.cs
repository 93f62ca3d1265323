using System.Diagnostics;
using System.Globalization;
using Failover.Fuzzing.Targets;

namespace Failover.Fuzzing;

/// <summary>Feeds inputs to one target in blocks. A block depends only on the seed and its number, so it can be repeated alone.</summary>
internal sealed class FuzzRun(FuzzTarget target, int seed)
{
    private const int BlockSize = 20;

    /// <summary>Reached only by a hang.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(10);

    public long Accepted { get; private set; }

    public long Rejected { get; private set; }

    /// <summary>
    /// Runs enough blocks for the given number of inputs. A failure throws <see cref="FuzzException"/> with the command that reproduces
    /// it.
    /// </summary>
    public async Task RunAsync(long inputs)
    {
        for (var block = 0; block < (inputs + BlockSize - 1) / BlockSize; block++)
        {
            await RunBlockAsync(block);
        }
    }

    public async Task RunBlockAsync(int block)
    {
        try
        {
            await Task.Run(() => TryAllAsync(block)).WaitAsync(HangTimeout);
        }
        catch (Exception error)
        {
            var what = error is TimeoutException ? $"hangs, or takes longer than {HangTimeout.TotalMinutes:F0} minutes" : "failed";
            throw new FuzzException(
                string.Create(CultureInfo.InvariantCulture, $"The target {target.Name} {what}. To reproduce: dotnet run -c Release --project tests/Failover.Fuzzing -- --target {target.Name} --seed {seed} --block {block}"),
                error);
        }
    }

    /// <summary>Returns the size of the managed heap after a full GC.</summary>
    public static double MeasureMegabytes() => GC.GetTotalMemory(forceFullCollection: true) / 1e6;

    /// <summary>Returns the working set of the process.</summary>
    public static double MeasureResidentMegabytes()
    {
        using var process = Process.GetCurrentProcess();
        return process.WorkingSet64 / 1e6;
    }

    private async Task TryAllAsync(int block)
    {
        var random = new Random(unchecked((seed * 1_000_003) + block));
        await target.BeginAsync(random);
        for (var input = 0; input < BlockSize; input++)
        {
            if (await target.TryAsync(random))
            {
                Accepted++;
            }
            else
            {
                Rejected++;
            }
        }

        await target.EndAsync();
    }
}
