using Failover.Raft;

namespace Failover.Core.Tests.Raft;

public sealed class RaftRequestTests
{
    [Theory]
    [InlineData(false, "01" + "0700000000000000" + "0900000000000000" + "0600000000000000" + "01")]
    [InlineData(true, "01" + "0700000000000000" + "0900000000000000" + "0600000000000000" + "00")]
    public void A_vote_and_a_pre_vote_keep_their_released_encoding(bool isPreVote, string hex)
    {
        var vote = new Ballot(RaftTerm: 7, LastIndex: 9, LastTerm: 6).ToRequest(isPreVote);

        Assert.Equal(hex, Convert.ToHexString(vote.Encode()));
        Assert.Equal(vote, RaftRequest.Decode(Convert.FromHexString(hex)));
    }
}
