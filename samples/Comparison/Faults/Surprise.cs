namespace Comparison.Faults;

/// <summary>One of three faults, chosen at random, so that the class must decide on the evidence alone.</summary>
internal static class Surprise
{
    private static readonly FaultKind[] Kinds = [FaultKind.KillLeader, FaultKind.HangLeader, FaultKind.CutLeader];

    /// <summary>The description shown until all clusters have decided and the actual fault is revealed.</summary>
    public static FaultInfo Info { get; } = new(
        FaultKind.KillLeader, "surprise", "Surprise", 15,
        "Killed, frozen or cut off? Nothing here tells. Decide on the evidence, as an operator does. Then you see what it was.",
        Asks: "Would you decide rightly if nobody told you what happened?",
        Showed: "How sure were you?",
        HasChoice: true);

    public static bool CanBe(FaultInfo fault) => fault == Info || Kinds.Contains(fault.Kind);

    /// <summary>Picks the actual fault.</summary>
    public static FaultInfo Draw(Random random) => FaultCatalogue.Of(Kinds[random.Next(Kinds.Length)]);
}
