using System.Runtime.Versioning;
using System.Security.Cryptography.X509Certificates;
using Failover.TestSupport;

namespace Failover.Benchmarks;

/// <summary>Measures the effect of TLS on failover time, by alternately killing the leaders of two clusters.</summary>
[UnsupportedOSPlatform("windows")]
internal static class TlsSuite
{
    public static async Task RunAsync(int runs)
    {
        var certificates = Directory.CreateTempSubdirectory("failover-bench-tls-");
        try
        {
            Issue(certificates.FullName, "n1", "n2", "n3");
            await using var plain = new BenchCluster(MemberBuild.Own);
            await using var encrypted = new BenchCluster(MemberBuild.Own, certificates.FullName);
            var (plainLeader, encryptedLeader) = (await StartAsync(plain), await StartAsync(encrypted));
            List<double> plainTimes = [];
            List<double> encryptedTimes = [];
            for (var run = 0; run < runs; run++)
            {
                plainLeader = await KillAsync(plain, plainLeader, plainTimes);
                encryptedLeader = await KillAsync(encrypted, encryptedLeader, encryptedTimes);
            }

            Console.WriteLine(Samples.Header);
            Console.WriteLine(new Samples("Leader killed, without TLS (ms)", plainTimes).ToRow());
            Console.WriteLine(new Samples("Leader killed, with TLS (ms)", encryptedTimes).ToRow());
        }
        finally
        {
            certificates.Delete(recursive: true);
        }
    }

    private static async Task<string> StartAsync(BenchCluster cluster)
    {
        cluster.StartAll();
        var leader = (await cluster.NextAsync("began")).Member;
        await Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System);
        return leader;
    }

    private static async Task<string> KillAsync(BenchCluster cluster, string leader, List<double> times)
    {
        var (samples, next) = await Suite.KilledAsync(cluster, leader, runs: 1);
        times.AddRange(samples[0].Values);
        return next;
    }

    private static void Issue(string folder, params string[] members)
    {
        var authority = new TestAuthority();
        File.WriteAllText(Path.Combine(folder, "ca.crt"), authority.Root.ExportCertificatePem());
        foreach (var member in members)
        {
            File.WriteAllBytes(Path.Combine(folder, $"{member}.pfx"), authority.Issue(member).Export(X509ContentType.Pkcs12));
        }
    }
}
