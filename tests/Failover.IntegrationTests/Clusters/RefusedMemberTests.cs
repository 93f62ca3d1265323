using System.Security.Cryptography.X509Certificates;
using Failover.Diagnostics;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A member whose certificate the others do not accept.</summary>
public sealed class RefusedMemberTests(ITestOutputHelper output)
{
    private const string Election = "orders";
    private const string Refused = "n3";

    /// <summary>The total for all three members. One member without backoff would reach it alone.</summary>
    private const int MaxConnections = 100;

    /// <summary>On a busy machine the other members may also reconnect to each other.</summary>
    private const int Tries = 6;

    private static readonly TimeSpan Time = TimeSpan.FromSeconds(5);

    private readonly TestAuthority _authority = new();
    private readonly TestAuthority _other = new("Somebody else");
    private volatile bool _isRejected;

    [LongFact]
    public async Task A_rejected_member_backs_off_and_joins_once_it_has_a_valid_certificate()
    {
        await using var cluster = new TappedCluster(failover => failover.AddElection(Election), ConfigureTls);
        await cluster.Members.StartAsync();
        await cluster.Members.WaitForLeaderAsync(Election);
        await cluster.Members.StopAsync(Refused);
        _isRejected = true;
        await cluster.Members.StartAsync(Refused);
        await cluster.Members.WaitForLeaderAsync(Election);
        await Task.Delay(Time, TimeProvider.System, TestContext.Current.CancellationToken);

        var counts = new List<int>();
        while (counts.Count < Tries && (counts.Count == 0 || counts[^1] > MaxConnections))
        {
            var before = cluster.Connections.Count();
            await Task.Delay(Time, TimeProvider.System, TestContext.Current.CancellationToken);
            counts.Add(cluster.Connections.Count() - before);
        }

        output.WriteLine($"connections in {Time.TotalSeconds} s: {string.Join(", ", counts)}");
        Assert.InRange(counts[^1], 1, MaxConnections);

        _isRejected = false;
        await ((CertificateStore)cluster.Members[Refused].Host.Services.GetRequiredService<FailoverMetrics>().Certificates!)
            .RefreshAsync((_, _) => Task.FromResult<string?>(null), TestContext.Current.CancellationToken);
        await cluster.Members.WaitForCandidatesAsync(Election);
    }

    private void ConfigureTls(FailoverOptions options)
    {
        var (good, bad) = (_authority.Issue(options.Member!), _other.Issue(options.Member!));
        options.Tls.UseCertificates(
            () => options.Member == Refused && _isRejected ? bad : good,
            () => options.Member == Refused
                ? new X509Certificate2Collection { _authority.Root, _other.Root }
                : new X509Certificate2Collection { _authority.Root });
    }
}
