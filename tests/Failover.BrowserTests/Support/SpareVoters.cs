using Failover.Testing;

namespace Failover.BrowserTests.Support;

internal static class SpareVoters
{
    /// <summary>Makes a later member join the first voters. It keeps its data directory, so it can become a voter.</summary>
    public static void JoinUnlessVoter(this TestCluster members, FailoverOptions options)
    {
        if (members.Names.Contains(options.Member!))
        {
            return;
        }

        foreach (var voter in members.Names)
        {
            options.Join.Add(members.Network.AddressOf(voter).ToString()!);
        }

        options.Members.Clear();
        options.ListenAddress = members.Network.AddressOf(options.Member!).ToString();
    }
}
