namespace Comparison.Phones;

/// <summary>The votes on one ballot.</summary>
/// <param name="Approve">The number of votes to approve.</param>
/// <param name="Reject">The number of votes to reject.</param>
/// <param name="Wait">The number of phones that wait. They can still approve or reject.</param>
/// <param name="Voters">The number of phones that were connected, or have voted, at any time since the request opened.</param>
internal sealed record Tally(int Approve, int Reject, int Wait, int Voters)
{
    /// <summary>The number of votes that make a majority.</summary>
    public int Needed => (Voters / 2) + 1;

    /// <summary>Whether a majority approves or rejects, or null if there is no majority.</summary>
    public bool? Decision => Math.Max(Approve, Reject) >= Needed ? Approve > Reject : null;

    /// <summary>Whether all phones have voted without reaching a majority, so that the teacher has to decide.</summary>
    public bool IsTie => Approve > 0 && Approve == Reject && Approve + Reject == Voters;
}
