using Comparison.Experiments;

namespace Comparison.Phones;

/// <summary>The body of a phone's vote.</summary>
internal sealed record VoteRequest(string Phone, string Mode, long Request, int Revision, bool Approves, bool Waits = false)
{
    public Choice Choice => Waits ? Choice.Wait : Approves ? Choice.Approve : Choice.Reject;
}
