namespace Failover.Chaos.Checks;

/// <summary>A promotion, which sets the leader and term to <c>Result</c>, or a confirmation, which requires them to equal it.</summary>
internal sealed record LeadershipOperation(bool IsPromotion, ElectionModel Result, long InvokedNanoseconds, long ReturnedNanoseconds) : IElectionOperation
{
    public string About => "the seat";

    public ElectionModel? ApplyTo(ElectionModel state) => IsPromotion
        ? Result.Term > state.Term ? state with { Term = Result.Term, Leader = Result.Leader } : null
        : (Result.Term, Result.Leader) == (state.Term, state.Leader) ? state : null;

    public override string ToString() => $"{(IsPromotion ? "promotion" : "confirmation")} of {Result.Leader} in term {Result.Term}";
}
