namespace Comparison.Faults;

/// <summary>A fault and a duration that are both chosen at random, so that the class must decide on the evidence alone.</summary>
internal static class Surprise
{
    private static readonly FaultKind[] Kinds = [FaultKind.KillLeader, FaultKind.HangLeader, FaultKind.CutLeader];

    /// <summary>Half of them are short enough for a promotion to be false.</summary>
    private static readonly double[] Durations = [12, 18, 24, 36, 42, 48];

    /// <summary>The description shown until the class has decided and the actual fault is revealed.</summary>
    public static FaultInfo Info { get; } = new(FaultKind.KillLeader, "surprise", "Surprise", 15)
    {
        Label = "Surprise",
        Asks = "Can you decide from the evidence alone?",
        Setup = "The leader is killed, frozen or partitioned, for a random time. Both stay hidden until you have decided.",
        Watch = "Is the leader dead, frozen or partitioned? Read the evidence, then approve a successor or wait for the leader to return.",
    };

    public static bool CanBe(FaultInfo fault) => fault == Info || Kinds.Contains(fault.Kind);

    /// <summary>Picks the actual fault.</summary>
    public static FaultInfo Draw(Random random) => FaultCatalog.Of(Kinds[random.Next(Kinds.Length)]);

    public static double DrawSeconds(Random random) => Durations[random.Next(Durations.Length)];
}
