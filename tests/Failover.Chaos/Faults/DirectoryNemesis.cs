using System.Globalization;
using System.Net;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.Chaos.Faults;

/// <summary>Damages data directories and misconfigures members.</summary>
internal sealed class DirectoryNemesis : INemesis
{
    private const int CopiesPerFault = 3;

    private readonly SortedDictionary<string, long> _events = new(StringComparer.Ordinal);

    public IReadOnlyList<FaultKind> Kinds => FaultCatalog.KindsOf(FaultGroup.Directories);

    public IReadOnlyList<string> Settings => [];

    public IReadOnlyDictionary<string, long> Events => _events;

    public MemberPlace? Place(string name, string directory) => null;

    public async Task InjectAsync(Arena arena, Injection injection)
    {
        var member = injection.Fault.Choose(arena.Names);
        var leader = await arena.LeaderAsync();
        injection.Begin(member);
        injection.MayEndLeadership = member == leader;
        injection.Victims = [member];
        await (injection.Fault.Kind switch
        {
            FaultKind.DamageCopies => DamageCopiesAsync(arena, injection, member),
            FaultKind.DamageInPlace => DamageInPlaceAsync(arena, injection, member),
            FaultKind.OldBackup => RestoreBackupAsync(arena, injection, member),
            FaultKind.SecondProcess => StartSecondAsync(arena, injection, member),
            FaultKind.UnknownSelf => StartUnknownAsync(arena, injection, member),
            FaultKind.OneMemberTooMany => StartWithOtherVotersAsync(arena, injection, member, tooMany: true),
            FaultKind.OneMemberMissing => StartWithOtherVotersAsync(arena, injection, member, tooMany: false),
            FaultKind.LaterProtocol => SendLaterProtocolAsync(arena, injection, member),
            FaultKind.Gibberish => SendGarbageAsync(arena, injection, member),
            _ => throw new ArgumentOutOfRangeException(nameof(injection), injection.Fault.Kind, "not a fault of this group"),
        });
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>
    /// Starts the member in isolation, because peers would repair its state at once. It must either fail with an error that names the
    /// file, or still have all of its persisted Raft state.
    /// </summary>
    private async Task DamageCopiesAsync(Arena arena, Injection injection, string member)
    {
        await arena.KillAndWaitAsync(member);
        var directory = arena.Cluster.DataDirectory(member);
        var random = new Random(injection.Fault.Choice);
        var before = StoredRaftState.Read(directory);
        var copies = Enumerable.Range(1, CopiesPerFault).Select(number => Copy(directory, $"{directory}-copy-{injection.Fault.Number}-{number}")).ToList();
        await arena.RestartAsync(member);
        foreach (var copy in copies)
        {
            var damage = DamagedFile.Choose(copy, random);
            damage.Apply(copy);
            await CheckCopyAsync(arena, injection, member, copy, damage, before);
            Directory.Delete(copy, recursive: true);
        }
    }

    private async Task CheckCopyAsync(
        Arena arena, Injection injection, string member, string copy, DamagedFile damage, StoredRaftState before)
    {
        await using var alone = new IsolatedProcess(arena.Cluster, member, copy, $"alone-{Path.GetFileName(copy)}");
        var responded = await alone.WaitForStartOrExitAsync();
        injection.Check(responded, $"{damage}: the member neither started nor exited.");
        if (alone.Failed)
        {
            injection.Check(IsNamedError(alone.Output, copy), $"{damage}: the member exited without a named error:\n{alone.Output}");
            Count("damaged copy: refused");
            return;
        }

        // Give the member time to act after startup.
        await arena.PassAsync(TimeSpan.FromMilliseconds(300));
        await alone.KillAsync();
        Count("damaged copy: started with all that was promised");
        injection.Check(before.DescribeLoss(StoredRaftState.Read(copy)) is not { } loss, $"{damage}: it started. {before.DescribeLoss(StoredRaftState.Read(copy))}");
        var known = arena.Cluster.Records.Lines.Where(line => line is { Kind: RecordKind.LeaderSeen, Leader: not null })
            .Select(line => (line.Term, line.Leader)).ToHashSet();
        injection.Check(
            alone.Lines.Where(line => line is { Kind: RecordKind.LeaderSeen, Leader: not null }).All(line => known.Contains((line.Term, line.Leader))),
            $"{damage}: the member saw a leadership that never existed.");
    }

    /// <summary>The member must fail to start or work normally. If it fails, the documented recovery procedure must succeed.</summary>
    private async Task DamageInPlaceAsync(Arena arena, Injection injection, string member)
    {
        await arena.KillAndWaitAsync(member);
        var directory = arena.Cluster.DataDirectory(member);
        var damage = DamagedFile.Choose(directory, new Random(injection.Fault.Choice));
        injection.Detail = $"{member}: {damage}";
        damage.Apply(directory);
        var printed = Output(arena, member).Length;
        await arena.RestartAsync(member);
        await arena.WaitAsync(() => arena.Cluster.Member(member).HasExited || arena.Agrees(member), LoadAdjustedTimeout.Of(Arena.SettleBound));
        if (!arena.Cluster.Member(member).HasExited)
        {
            Count("damaged member: took part");
            return;
        }

        await arena.Cluster.Member(member).Exited;
        var output = Output(arena, member)[printed..];
        injection.Check(IsNamedError(output, directory), $"the member exited without a named error:\n{output}");
        Count("damaged member: refused, and came back the documented way");
        await RecoverAsync(arena, injection, member);
    }

    /// <summary>
    /// An old backup is internally consistent, so only peers can detect the rollback. They must do so at every start, and the
    /// documented recovery procedure must succeed.
    /// </summary>
    private async Task RestoreBackupAsync(Arena arena, Injection injection, string member)
    {
        var directory = arena.Cluster.DataDirectory(member);
        var how = (BackupKind)(injection.Fault.Choice % 3);
        injection.Begin($"{member}, {how}");
        injection.MayEndLeadership = true;
        injection.Victims = arena.Names;
        var backup = await BackUpAsync(arena, member, how, $"{directory}-backup-{injection.Fault.Number}");
        var epoch = StoredEpochs.Own(backup);

        // Every member persists the next Raft term, and reports its storage epoch to the new coordinator.
        await arena.KillAndWaitAsync((await arena.RolesAsync()).Coordinator);
        var others = arena.Names.Where(name => name != member).ToArray();
        await arena.RestartAsync([.. arena.Names.Except(arena.Cluster.Running)]);
        injection.Check(
            await arena.WaitAsync(() => others.Any(other => StoredEpochs.Of(member, arena.Cluster.DataDirectory(other)) > epoch), LoadAdjustedTimeout.Of(Arena.SettleBound)),
            $"no peer recorded a storage epoch above {epoch} for the member.");
        await arena.KillAndWaitAsync(member);
        Directory.Move(directory, $"{directory}-newest-{injection.Fault.Number}");
        Directory.Move(backup, directory);
        if (how == BackupKind.None)
        {
            Directory.Delete(directory, recursive: true);
        }

        for (var start = 1; start <= 2; start++)
        {
            var printed = Output(arena, member).Length;
            await arena.RestartAsync(member);
            var ended = await arena.WaitAsync(() => arena.Cluster.Member(member).HasExited, LoadAdjustedTimeout.Of(Arena.SettleBound));
            injection.Check(ended, $"start {start}: the member kept running with rolled-back Raft state.");
            if (!ended)
            {
                return;
            }

            await arena.Cluster.Member(member).Exited;
            var output = Output(arena, member)[printed..];
            injection.Check(IsNamedError(output, directory), $"start {start}: the member exited without a named error:\n{output}");
        }

        Count($"old backup ({how}): refused twice, and came back the documented way");
        await RecoverAsync(arena, injection, member);
    }

    private static async Task<string> BackUpAsync(Arena arena, string member, BackupKind how, string backup)
    {
        if (how == BackupKind.WhileStopped)
        {
            await arena.KillAndWaitAsync(member);
        }
        else
        {
            // Simulate a volume snapshot.
            arena.Send(member, ProcessSignal.Stop);
        }

        Copy(arena.Cluster.DataDirectory(member), backup);
        if (how == BackupKind.WhileStopped)
        {
            await arena.RestartAsync(member);
        }
        else
        {
            arena.Send(member, ProcessSignal.Continue);
        }

        return backup;
    }

    /// <summary>Runs the recovery procedure of docs/operations/disaster-recovery.md.</summary>
    private static async Task RecoverAsync(Arena arena, Injection injection, string member)
    {
        var directory = arena.Cluster.DataDirectory(member);
        injection.MayEndLeadership = true;
        injection.Check(await CommitAmongOthersAsync(arena, member), "the others did not commit anything without it.");
        Directory.Move(directory, $"{directory}-refused-{injection.Fault.Number}");
        Directory.CreateDirectory(directory);
        await File.WriteAllTextAsync(Path.Combine(directory, "rejoin"), "");
        await arena.RestartAsync(member);
    }

    /// <summary>Performs a handover among the other members, and waits until all of them observe it.</summary>
    private static async Task<bool> CommitAmongOthersAsync(Arena arena, string without)
    {
        // A handover is not guaranteed while operators pause, drain or require approvals.
        await arena.Operators.SuspendAsync();
        string[] others = [.. arena.Names.Where(name => name != without)];
        var from = BootClock.NowNanoseconds;
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (await timer.WaitForNextTickAsync() && BootClock.NowNanoseconds - from < LoadAdjustedTimeout.Of(Arena.SettleBound).TotalMilliseconds * 1e6)
        {
            arena.Read();
            if (arena.View.Newest!.AtNanoseconds > from && others.All(arena.Agrees))
            {
                return true;
            }

            if (await arena.LeaderAsync() is { } leader && leader != without)
            {
                await arena.TryHandOverAsync(leader);
            }
        }

        return false;
    }

    private async Task StartSecondAsync(Arena arena, Injection injection, string member)
    {
        var holder = arena.Cluster.Member(member).Id.ToString(CultureInfo.InvariantCulture);
        var directory = arena.Cluster.DataDirectory(member);
        injection.MayEndLeadership = false;
        injection.Victims = [];
        await using var second = new IsolatedProcess(arena.Cluster, member, directory, $"second-{injection.Fault.Number}");
        injection.Check(
            await second.WaitForStartOrExitAsync() && second.Failed
                && second.Output.Contains(directory, StringComparison.Ordinal) && second.Output.Contains(holder, StringComparison.Ordinal),
            $"a second process on its directory did not fail with an error that names the directory and its holder:\n{second.Output}");
        Count("second process: refused");
    }

    private async Task StartUnknownAsync(Arena arena, Injection injection, string member)
    {
        injection.MayEndLeadership = false;
        injection.Victims = [];
        var directory = Path.Combine(arena.Cluster.Directory, $"unknown-{injection.Fault.Number}");
        await using var unknown = new IsolatedProcess(
            arena.Cluster, member, directory, $"unknown-{injection.Fault.Number}", "--TaskDispatch:Member=nobody");
        injection.Check(
            await unknown.WaitForStartOrExitAsync() && unknown.Failed && unknown.Output.Contains("'nobody'", StringComparison.Ordinal),
            $"a member outside its own voter set did not fail with an error that names it:\n{unknown.Output}");
        Count("unknown self: refused");
    }

    /// <summary>
    /// The member may fail to join, but must not violate safety. With one voter missing, any two majorities still intersect.
    /// </summary>
    private async Task StartWithOtherVotersAsync(Arena arena, Injection injection, string member, bool tooMany)
    {
        await arena.KillAndWaitAsync(member);
        await arena.Cluster.EndAsync(member);
        using var nowhere = new ReservedPort();
        var missing = arena.Names.First(name => name != member);
        string[] arguments = tooMany
            ? [.. arena.Cluster.Arguments(member), $"--Failover:Members:n9=127.0.0.1:{nowhere.Number}"]
            : [.. arena.Cluster.Arguments(member).Where(argument => !argument.StartsWith($"--Failover:Members:{missing}=", StringComparison.Ordinal))];
        await using (var wrong = arena.Cluster.Start(member, $"{member}-wrong.out", arguments))
        {
            await arena.PassAsync(TimeSpan.FromSeconds(3) + injection.Fault.Length);
            Count(wrong.HasExited ? "other list of members: refused" : "other list of members: did no harm");
        }

        // The other members may have followed it, or held a new election because of it.
        injection.MayEndLeadership = true;
        arena.Cluster.Start(member);
    }

    private async Task SendLaterProtocolAsync(Arena arena, Injection injection, string member)
    {
        injection.MayEndLeadership = false;
        injection.Victims = [];
        var printed = Output(arena, member).Length;
        var response = await RawPeer.SendAsync(IPEndPoint.Parse(arena.Cluster.Place(member).ClusterAddress), RawPeer.LaterProtocol);
        injection.Check(RawPeer.IsUnsupportedVersion(response), $"the response to a later protocol was {Convert.ToHexString(response)}.");

        // After many invalid connections, the member suppresses rejection logs for a while.
        var isLogged = false;
        for (var attempt = 0; !isLogged && attempt < 20; attempt++)
        {
            await RawPeer.SendAsync(IPEndPoint.Parse(arena.Cluster.Place(member).ClusterAddress), RawPeer.LaterProtocol);
            isLogged = await arena.WaitAsync(() => Output(arena, member)[printed..].Contains("protocol", StringComparison.OrdinalIgnoreCase), TimeSpan.FromSeconds(1));
        }

        injection.Check(isLogged, "no reason was logged for rejecting a later protocol.");
        Count("later protocol: refused, with a logged reason");
    }

    private async Task SendGarbageAsync(Arena arena, Injection injection, string member)
    {
        injection.MayEndLeadership = false;
        injection.Victims = [];
        var random = new Random(injection.Fault.Choice);
        for (var number = 0; number < 20; number++)
        {
            var bytes = new byte[random.Next(8, 4_096)];
            random.NextBytes(bytes);
            var response = await RawPeer.SendAsync(IPEndPoint.Parse(arena.Cluster.Place(member).ClusterAddress), bytes);
            injection.Check(!RawPeer.IsAcceptance(response), "invalid data was accepted.");
        }

        Count("gibberish: connection closed");
    }

    private static bool IsNamedError(string output, string directory) =>
        output.Contains(nameof(DataDirectoryException), StringComparison.Ordinal) && output.Contains(directory, StringComparison.Ordinal);

    private static string Output(Arena arena, string member)
    {
        using var file = new FileStream(Path.Combine(arena.Cluster.Directory, $"{member}.out"), FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using var reader = new StreamReader(file);
        return reader.ReadToEnd();
    }

    /// <summary>Copies everything except the lock file, which holds no state and cannot be read while it is locked.</summary>
    private static string Copy(string directory, string copy)
    {
        foreach (var file in Directory.EnumerateFiles(directory, "*", SearchOption.AllDirectories).Where(file => Path.GetFileName(file) != "lock"))
        {
            var target = Path.Combine(copy, Path.GetRelativePath(directory, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        return copy;
    }

    private void Count(string what) => _events[what] = _events.GetValueOrDefault(what) + 1;
}
