namespace Comparison.Faults;

/// <summary>One of three faults, chosen at random, so that the class must decide on the evidence alone.</summary>
internal static class Surprise
{
    private static readonly FaultKind[] Kinds = [FaultKind.KillLeader, FaultKind.HangLeader, FaultKind.CutLeader];

    /// <summary>The description shown until the class has decided and the actual fault is revealed.</summary>
    public static FaultInfo Info { get; } = new(FaultKind.KillLeader, "surprise", "Surprise", 15)
    {
        Label = "Surprise",
        Asks = "Can you decide from the evidence alone?",
        Setup = "The leader is killed, frozen or partitioned at random. The fault stays hidden until you have decided.",
        Watch = "Is the leader dead, frozen or partitioned? Read the evidence, then approve a successor or wait for the leader to return.",
        HasChoice = true,
    };

    public static bool CanBe(FaultInfo fault) => fault == Info || Kinds.Contains(fault.Kind);

    /// <summary>Picks the actual fault.</summary>
    public static FaultInfo Draw(Random random) => FaultCatalog.Of(Kinds[random.Next(Kinds.Length)]);
}
