using System.Globalization;
using Failover.Benchmarks.Servers;
using Failover.Testing;

namespace Failover.Benchmarks.OldClusters;

/// <summary>A <see cref="TenantReplica"/> of the same build as its voters, and what it has printed.</summary>
internal sealed class ReplicaProcess
{
    public ReplicaProcess(int number, int tenants, CliVoters voters)
    {
        var name = $"shop-workers-5f7c9d8b64-x7k2{number}";
        string[] arguments =
        [
            "with-build", Path.GetDirectoryName(voters.Cli.Program)!, "tenant-replica", $"{tenants}",
            $"--Failover:Member={name}", "--Failover:Labels:zone=eu-west-1a", "--Failover:Labels:version=3.0.0",
            .. voters.Addresses.Values.Select((address, index) => $"--Failover:Join:{index}={address}"),
        ];
        Process = MemberProcess.Start(name, MemberBuild.Own.Program, arguments, line => Take(name, line), voters.Surroundings);
    }

    public MemberProcess Process { get; }

    public bool HasJoined { get; private set; }

    public bool IsCandidate { get; private set; }

    public int Leading { get; private set; }

    public int Lost { get; private set; }

    public Task RegisterAsync() => Process.WriteLineAsync("register");

    private void Take(string name, string line)
    {
        switch (line.Split(' '))
        {
            case ["joined"]:
                HasJoined = true;
                break;
            case ["registered"]:
                IsCandidate = true;
                break;
            case ["services", var begun, var ended]:
                Lost = int.Parse(ended, CultureInfo.InvariantCulture);
                Leading = int.Parse(begun, CultureInfo.InvariantCulture) - Lost;
                break;
            default:
                Console.Error.WriteLine($"{name}: {line}");
                break;
        }
    }
}
