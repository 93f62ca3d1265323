namespace Failover.Fuzzing.Targets;

/// <summary>A component that processes external input. It must accept or reject each input, and remain healthy.</summary>
internal abstract class FuzzTarget : IAsyncDisposable
{
    /// <summary>The name on the command line.</summary>
    public abstract string Name { get; }

    /// <summary>The target's share of every thousand inputs. Slower targets get fewer.</summary>
    public abstract int Share { get; }

    /// <summary>Additional text for the summary of a run.</summary>
    public virtual string Remark => "";

    /// <summary>Resets the target, so that a block does not depend on earlier blocks.</summary>
    public virtual ValueTask BeginAsync(Random random) => ValueTask.CompletedTask;

    /// <summary>Generates and processes one input. Returns false if it was rejected, and throws if the product would have failed.</summary>
    public abstract ValueTask<bool> TryAsync(Random random);

    /// <summary>Checks the state after a block.</summary>
    public virtual ValueTask EndAsync() => ValueTask.CompletedTask;

    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>Returns a mutated copy of a random sample.</summary>
    protected static byte[] Mutated(Random random, IReadOnlyList<byte[]> recorded) =>
        Mutator.Mutate(random, recorded[random.Next(recorded.Count)], recorded[random.Next(recorded.Count)]);
}
