using System.Diagnostics;
using System.Globalization;
using Failover.Fuzzing.Targets;

namespace Failover.Fuzzing;

/// <summary>Gives one target its inputs, block by block. Each block can be repeated alone: it depends on the seed and on its number only.</summary>
/// <param name="target">What is tested.</param>
/// <param name="seed">Where chance begins.</param>
internal sealed class Campaign(FuzzTarget target, int seed)
{
    private const int BlockSize = 20;

    /// <summary>Only something that hangs takes so long for a block.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(10);

    /// <summary>How many inputs were understood.</summary>
    public long Understood { get; private set; }

    /// <summary>How many inputs were refused.</summary>
    public long Refused { get; private set; }

    /// <summary>Runs the blocks that so many inputs need.</summary>
    /// <exception cref="FuzzException">The target failed; the message has the command that repeats it.</exception>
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
                string.Create(CultureInfo.InvariantCulture, $"The target {target.Name} {what}. Again: dotnet run -c Release --project tests/Failover.Fuzzing -- --target {target.Name} --seed {seed} --block {block}"),
                error);
        }
    }

    /// <summary>What the process has on its managed heap, without garbage.</summary>
    public static double MeasureMegabytes() => GC.GetTotalMemory(forceFullCollection: true) / 1e6;

    /// <summary>What the process has from the operating system.</summary>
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
                Understood++;
            }
            else
            {
                Refused++;
            }
        }

        await target.EndAsync();
    }
}
