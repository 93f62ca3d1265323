using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The body of a phone's vote.</summary>
internal sealed record VoteRequest(string Phone, string Mode, long Request, int Revision, bool Approves, bool Waits = false)
{
    public Choice Choice => this switch
    {
        { Waits: true } => Choice.Wait,
        { Approves: true } => Choice.Approve,
        _ => Choice.Reject,
    };
}
