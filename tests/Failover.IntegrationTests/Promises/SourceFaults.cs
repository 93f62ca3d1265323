using System.Collections.Concurrent;
using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises;

/// <summary>Performs the reads of the key sources with the injected faults, and records the resulting problems. Thread-safe.</summary>
internal sealed class SourceFaults(KeyStore keys, ProblemLog problems)
{
    /// <summary>Stands for a secret in an exception's message, which no notification may contain.</summary>
    public const string Secret = "Password=hunter2";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<(string Member, Workload Group), Injected> _faults = new();

    public void Inject(string member, Workload group, SourceFault fault) => _faults[(member, group)] = new(fault, keys.KeysOf(group));

    public void Heal() => _faults.Clear();

    public bool IsFailing(string member, Workload group) => _faults.GetValueOrDefault((member, group))?.IsFailure == true;

    public async Task<IReadOnlyCollection<string>> ReadAsync(string member, Workload group, CancellationToken cancellationToken)
    {
        var injected = _faults.GetValueOrDefault((member, group));
        problems.Set("key-source-failing", group.AllKeys, member, injected?.IsFailure == true);
        var read = await ReadAsync(member, group, injected, cancellationToken);
        problems.Set("key-list-empty", group.AllKeys, member, read is []);
        return read;
    }

    private async Task<string[]> ReadAsync(string member, Workload group, Injected? injected, CancellationToken cancellationToken)
    {
        switch (injected?.Fault)
        {
            case SourceFault.Throws:
                throw new IOException($"Cannot connect with {Secret}.");
            case SourceFault.TimesOut:
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
                return injected.Keys;
            case SourceFault.Hangs:
                while (ReferenceEquals(_faults.GetValueOrDefault((member, group)), injected))
                {
                    await Task.Delay(PollInterval, TimeProvider.System, CancellationToken.None);
                }

                return injected.Keys;
            case SourceFault.ReturnsNothing:
                return [];
            case SourceFault.IsStale:
                return injected.Keys;
            default:
                return keys.Read(member, group);
        }
    }

    /// <summary>A fault, and the keys when it began.</summary>
    private sealed record Injected(SourceFault Fault, string[] Keys)
    {
        public bool IsFailure => Fault is SourceFault.Throws or SourceFault.TimesOut or SourceFault.Hangs;
    }
}
