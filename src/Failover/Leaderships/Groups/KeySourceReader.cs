using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Reads one group's key source periodically, and applies each successful read. A failed read changes nothing.</summary>
/// <remarks>A read that ignores its timeout is still awaited, because such calls would otherwise pile up.</remarks>
internal sealed class KeySourceReader(
    KeySourceUse use,
    ElectionGroups groups,
    DriverContext driver,
    IServiceScopeFactory scopes,
    FailoverMetrics metrics,
    TimeProvider time,
    ILogger logger)
{
    private const int MaxShownKeyLength = 40;

    /// <summary>How long a cancelled read may take to end before it is logged as hung.</summary>
    private static readonly TimeSpan CancellationGrace = TimeSpan.FromSeconds(5);

    private readonly KeySourceHealth _health =
        new(driver.Self, use.Group, time, problems => driver.Candidacies.ReportKeySource(use.Group, problems));

    /// <summary>The keys of the last successful read.</summary>
    private HashSet<ElectionKey> _keys = [];

    /// <summary>That read as the source returned it. Most reads return the same list, which need not be validated again.</summary>
    private string?[] _read = [];
    private string _lastInvalidKeys = "";
    private int _failures;
    private bool _hasHadKeys;

    private string Source => use.Type.Name;

    /// <summary>Runs until the token is cancelled. Never throws.</summary>
    public Task RunAsync(CancellationToken stopping)
    {
        metrics.KeySourceChanged(use.Group, isFailing: false);
        return new SupervisedLoop($"key source {Source}", SynchronizeAsync, time, logger)
        {
            StartsImmediately = true,
            WaitForWork = WaitForNextReadAsync,
            HangTimeout = use.Options.Timeout + CancellationGrace,
            LogHang = OnHang,
            LogFailure = OnFailure,
        }.RunAsync(stopping);
    }

    /// <summary>After a failure, the loop's backoff replaces the interval, which may be too long to wait for the first keys.</summary>
    private async ValueTask<bool> WaitForNextReadAsync(CancellationToken stopping)
    {
        if (_failures == 0)
        {
            await Task.Delay(use.Interval, time, stopping).ConfigureAwait(false);
        }

        return true;
    }

    private async Task SynchronizeAsync(CancellationToken stopping)
    {
        try
        {
            Apply(await ReadAsync(stopping).ConfigureAwait(false));
        }
        catch (Exception error) when (!stopping.IsCancellationRequested)
        {
            // Not in OnFailure, which may receive a substitute of another type.
            _health.RecordFailure(error.GetType());
            throw;
        }
    }

    private void Apply(string?[] read)
    {
        var keys = read.SequenceEqual(_read) ? _keys : Validate(read);
        groups.ApplyKeys(use.Group, keys, isComplete: !use.Options.KeysDifferByMember);

        var (previous, hadFailed) = (_keys, _failures > 0);
        (_read, _keys, _failures) = (read, keys, 0);
        _hasHadKeys |= keys.Count > 0;
        _health.RecordRead(keys.Count, _hasHadKeys || use.Options.KeysDifferByMember ? previous.Count : CountKeysOfCluster());
        metrics.KeySourceChanged(use.Group, isFailing: false);
        if (hadFailed)
        {
            logger.KeySourceRecovered(use.Group, Source, keys.Count);
        }

        var dropped = previous.Count(key => !keys.Contains(key));
        if (dropped * 2 > previous.Count)
        {
            logger.MostKeysDropped(use.Group, Source, dropped, previous.Count);
        }
    }

    /// <summary>
    /// A process that starts with an empty list retires the keys of its predecessors, so those count as its previous list. Elections that
    /// an operator keeps do not, or a restart could not confirm an empty list.
    /// </summary>
    private int CountKeysOfCluster() => driver.Feed.State.Elections.Values.Count(election =>
        election is { IsAbandoned: false, Pause: null, IsPolicySetByOperator: false }
        && NameSyntax.GroupOf(election.Name) == use.Group
        && !GroupRules.AwaitsOperator(election));

    private async Task<string?[]> ReadAsync(CancellationToken stopping)
    {
        using var timeout = new CallTimeout(use.Options.Timeout, time, stopping);
        var scope = scopes.CreateAsyncScope();
        try
        {
            var source = (IElectionKeySource)scope.ServiceProvider.GetRequiredService(use.Type);
            var keys = await source.GetKeysAsync(timeout.Token).ConfigureAwait(false)
                ?? throw new InvalidOperationException("GetKeysAsync returned null. Return an empty collection if there are no keys.");

            // The result of a read that ignored its timeout may be arbitrarily old.
            timeout.Token.ThrowIfCancellationRequested();
            return [.. keys];
        }
        catch (OperationCanceledException error) when (timeout.Token.IsCancellationRequested && !stopping.IsCancellationRequested)
        {
            throw new TimeoutException(
                $"The read took longer than KeySourceOptions.Timeout ({ConfigurationProblems.Show(use.Options.Timeout)}).", error);
        }
        finally
        {
            await scope.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Returns the valid keys, and logs the others unless the previous read had the same.</summary>
    private HashSet<ElectionKey> Validate(string?[] keys)
    {
        HashSet<ElectionKey> valid = [];
        List<string> invalid = [];
        foreach (var key in keys.Distinct())
        {
            try
            {
                valid.Add(new ElectionKey(use.Group, key!));
            }
            catch (ArgumentException)
            {
                invalid.Add(key is null ? "null" : $"'{SafeText.Of(PlainText.Shorten(key, MaxShownKeyLength))}'");
            }
        }

        invalid.Sort(StringComparer.Ordinal);
        var invalidKeys = NameList.Of(invalid);
        if (invalid.Count > 0 && invalidKeys != _lastInvalidKeys)
        {
            logger.InvalidKeysSkipped(use.Group, Source, invalidKeys);
        }

        _lastInvalidKeys = invalidKeys;
        return valid;
    }

    private void OnHang()
    {
        _health.RecordFailure(typeof(TimeoutException));
        metrics.KeySourceChanged(use.Group, isFailing: true);
        logger.KeySourceHung(use.Group, Source, use.Options.Timeout.TotalSeconds, _keys.Count);
    }

    private void OnFailure(Exception error, TimeSpan delay)
    {
        _failures++;
        metrics.KeySourceChanged(use.Group, isFailing: true);
        logger.KeySourceFailed(error, use.Group, Source, _failures, _keys.Count, delay.TotalSeconds);
    }
}
