using Failover.Operations;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>Operator actions on a <see cref="TestCluster"/>.</summary>
internal static class TestClusterExtensions
{
    public static IFailoverOperations Operations(this TestMember member) => member.Host.Services.GetRequiredService<IFailoverOperations>();

    /// <summary>Retries a command with the same idempotency key until it is accepted or rejected.</summary>
    public static async Task<OperatorResult> ExecuteWithRetryAsync(this TestMember member, OperatorCommand command)
    {
        OperatorResult? result = null;
        await Eventually.TrueAsync($"{member.Name} has no result for {command}", async () =>
        {
            result = await member.Operations().ExecuteAsync(command, TestContext.Current.CancellationToken);
            return result.Outcome is not (OperatorOutcome.Unknown or OperatorOutcome.Unavailable);
        });
        return result!;
    }

    /// <summary>Configures a non-voting member that joins through the given voters and listens, so that it can become a voter.</summary>
    public static void ConfigureNewMember(this TestCluster cluster, FailoverOptions options, params IEnumerable<string> voters)
    {
        options.Members.Clear();
        options.ListenAddress = cluster.Network.AddressOf(options.Member!).ToString();
        foreach (var voter in voters)
        {
            options.Join.Add(cluster.Network.AddressOf(voter).ToString()!);
        }
    }
}
