using System.Buffers.Binary;
using System.Text;
using System.Text.Json;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Fuzzing.Recording;

/// <summary>Exercises a cluster, and records the session messages of its members.</summary>
internal static class CorpusRecorder
{
    private const string Election = "orders";
    private const int MaxPerKind = 8;

    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(1);

    public static async Task WriteAsync()
    {
        await using var cluster = new TappedCluster(failover => failover.AddElection(Election));
        await UseAsync(cluster.Members);
        var lines = cluster.Connections.SelectMany(Read).Distinct().ToArray();
        var chosen = lines.GroupBy(KindOf).OrderBy(group => group.Key, StringComparer.Ordinal)
            .SelectMany(group => group.OrderByDescending(line => line.Length).Take(MaxPerKind / 2).Union(group.Take(MaxPerKind)));
        await File.WriteAllLinesAsync(Path.Combine(Corpus.Folder, "session.txt"), chosen);
    }

    /// <summary>Runs elections, handovers, approvals, restarts, and each operator command through each member.</summary>
    private static async Task UseAsync(TestCluster cluster)
    {
        await cluster.StartAsync();
        await cluster.WaitForCandidatesAsync(Election);
        var leader = await cluster.WaitForLeaderAsync(Election);
        foreach (var member in cluster.Running)
        {
            member.Election(Election).ReportPosition(4_711);
            await Operations(member).ExplainAsync(Election);
            await DoAsync(member, by => new OperatorCommand.PauseElection(Election, 60_000, by));
            await DoAsync(member, by => new OperatorCommand.ResumeElection(Election, by));
            await DoAsync(member, by => new OperatorCommand.DrainMember(member.Name, by));
            await DoAsync(member, by => new OperatorCommand.UndrainMember(member.Name, by));
            await DoAsync(member, by => new OperatorCommand.HandOverLeadership(Election, null, by));
            await DoAsync(member, by => new OperatorCommand.SetPolicy(Election, new PromotionPolicy { Name = PromotionPolicy.OperatorApprovedName }, by));
            await DoAsync(member, by => new OperatorCommand.ResignLeader(Election, by));
            await cluster.WaitUntilAsync(() => RequestOf(member) is not null, () => "no promotion request was opened");
            await DoAsync(member, by => new OperatorCommand.Reject(Election, RequestOf(member)!.Number, RequestOf(member)!.Revision, by));
            await cluster.WaitUntilAsync(() => RequestOf(member) is not null, () => "no second promotion request was opened");
            await DoAsync(member, by => new OperatorCommand.Approve(Election, RequestOf(member)!.Number, RequestOf(member)!.Revision, null, false, by));
            leader = await cluster.WaitForLeaderAsync(Election);
            await DoAsync(member, by => new OperatorCommand.SetPolicy(Election, PromotionPolicy.Automatic, by));
        }

        foreach (var name in cluster.Names)
        {
            await cluster.StopAsync(name);
            await cluster.StartAsync(name);
            await cluster.WaitForCandidatesAsync(Election);
        }

        await Task.Delay(QuietTime, TimeProvider.System);
    }

    private static IFailoverOperations Operations(TestMember member) => member.Host.Services.GetRequiredService<IFailoverOperations>();

    private static PromotionRequest? RequestOf(TestMember member) =>
        Operations(member).Status.Elections.FirstOrDefault(election => election.Name == Election)?.Request;

    private static async Task DoAsync(TestMember member, Func<OperatorNote, OperatorCommand> command)
    {
        var result = await Operations(member).ExecuteAsync(command(new OperatorNote("alice", "INC-4711", Guid.NewGuid().ToString("N"), "Cookies", "10.0.0.9")));
        Console.WriteLine($"{member.Name}: {result.Outcome} {result.Message}");
    }

    private static IEnumerable<string> Read(RecordedConnection connection)
    {
        var (requests, responses) = (connection.Requests.ToArray(), connection.Responses.ToArray());
        return requests.Length > WireHeader.Size && responses.Length > WireHeader.Size
            && (StreamKind)requests[WireHeader.Size] == StreamKind.Session
            ? new[] { requests, responses }.SelectMany(bytes => Frames(bytes[HandshakeLength(bytes)..])).Select(Encoding.UTF8.GetString)
            : [];
    }

    private static int HandshakeLength(byte[] bytes) => WireHeader.Size + WireHeader.Read(bytes).BodyBytes;

    private static IEnumerable<byte[]> Frames(byte[] bytes)
    {
        for (var at = 0; at + FrameWire.HeaderBytes <= bytes.Length;)
        {
            var end = at + FrameWire.HeaderBytes + BinaryPrimitives.ReadInt32LittleEndian(bytes.AsSpan(at));
            if (end > bytes.Length)
            {
                yield break;
            }

            yield return bytes[(at + FrameWire.HeaderBytes)..end];
            at = end;
        }
    }

    /// <summary>A few messages of each kind are enough.</summary>
    private static string KindOf(string line)
    {
        using var message = JsonDocument.Parse(line);
        var kind = message.RootElement.GetProperty("say").GetString();
        return message.RootElement.TryGetProperty("command", out var command) ? $"{kind} {command.EnumerateObject().First().Value}" : $"{kind}";
    }
}
