using System.Globalization;
using System.Text.RegularExpressions;

namespace Samples.Tests.Deployment;

/// <summary>The settings of the Kubernetes manifest, run as three hosts whose names come late, change and vanish, as those of pods do.</summary>
[Collection(nameof(NamedHosts))]
public sealed partial class NamedHostsTests
{
    private static readonly string[] Names = [.. Enumerable.Range(0, 3).Select(pod => $"shop-{pod}.shop-members")];

    [CiFact]
    public async Task Members_find_each_other_whatever_happens_to_their_names()
    {
        await using var hosts = await NamedHosts.CreateAsync(3);
        var folder = Directory.CreateTempSubdirectory("failover-pods-");
        var pods = new RunningSample[3];
        try
        {
            for (var pod = 0; pod < 3; pod++)
            {
                pods[pod] = Start(pod);
            }

            // Nobody knows anybody yet.
            await Task.WhenAll(pods.Select(pod => pod.LineAsync("Now listening on")));
            hosts.Name(Names);
            var first = await LeaderAsync(afterTerm: 0);

            // The leader's pod is gone, and comes back at another address.
            await pods[first.Pod].DisposeAsync();
            var second = await LeaderAsync(first.Term, without: first.Pod);
            await hosts.MoveAsync(first.Pod);
            hosts.Name(Names);
            pods[first.Pod] = Start(first.Pod);

            // Without it there is no majority: it has to be found where it is now.
            await pods[second.Pod].DisposeAsync();
            var third = await LeaderAsync(second.Term, without: second.Pod);

            // The name service forgets everybody. What is connected stays so, and when it is back, the others follow as before.
            hosts.Name();
            pods[second.Pod] = Start(second.Pod);
            await pods[second.Pod].LineAsync("Now listening on");
            hosts.Name(Names);
            var (leader, term) = await KnownLeaderAsync(pods[second.Pod]);
            Assert.InRange(term, third.Term, long.MaxValue);
            await pods[leader].DisposeAsync();
            await LeaderAsync(term, without: leader);
        }
        finally
        {
            foreach (var pod in pods.Where(pod => pod is not null))
            {
                await pod.DisposeAsync();
            }

            folder.Delete(recursive: true);
        }

        RunningSample Start(int pod) => new(
            "Web",
            hosts.On(pod),
            Deployments.EnvironmentOfVoter(pod),
            $"--Failover:DataDirectory={Path.Combine(folder.FullName, $"{pod}")}",
            "--urls=http://127.0.0.1:8080");

        async Task<(int Pod, long Term)> LeaderAsync(long afterTerm, int without = -1)
        {
            var (leader, term) = await RunningSample.LeaderAsync(pods.Where((_, pod) => pod != without), afterTerm);
            return (Array.IndexOf(pods, leader), term);
        }

        // Who leads may change while the sessions of the other two are young.
        static async Task<(int Pod, long Term)> KnownLeaderAsync(RunningSample pod)
        {
            var line = await pod.LineAsync(line => KnownLeader().IsMatch(line), "who leads");
            var known = KnownLeader().Match(line).Groups;
            return (int.Parse(known[1].Value, CultureInfo.InvariantCulture), long.Parse(known[2].Value, CultureInfo.InvariantCulture));
        }
    }

    [GeneratedRegex(@"shop-(\d) leads in term (\d+)\.")]
    private static partial Regex KnownLeader();
}
