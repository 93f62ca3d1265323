using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Driver;

/// <summary>Invokes custom promotion policies. Any failure falls back to operator approval, with the failure as the reason.</summary>
internal sealed class PromotionPolicyInvoker(IServiceProvider services, TimeSpan timeout, TimeProvider timeProvider, ILogger logger)
{
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly PolicyThreads _threads = new();
    private readonly Lock _lock = new();

    /// <summary>When each kind of failure was last logged. Thousands of waiting elections can repeat the same failure.</summary>
    private readonly Dictionary<FailureKind, long> _loggedAt = [];

    /// <summary>Whether a policy with this name is registered in this process.</summary>
    public bool Has(string name) =>
        services.GetService<IServiceProviderIsKeyedService>()?.IsKeyedService(typeof(IPromotionPolicy), name) != false;

    public async Task<PromotionVerdict> DecideAsync(string name, PromotionContext context)
    {
        // A policy or its constructor must not block the caller, and one that hangs is abandoned.
        using var ending = new CallTimeout(timeout, timeProvider, CancellationToken.None);
        var timedOut = ending.Token;
        var call = Task.Run(() => _threads.RunAsync(name, context, () => InvokeAsync(name, context, timedOut), timedOut));
        try
        {
            return await call.WaitAsync(timeout, timeProvider).ConfigureAwait(false);
        }
        catch (Exception error) when (IsDeadline(error, call, timedOut))
        {
            // The token's timer is due at the same moment, and could be disposed before it fires.
            ending.Cancel();

            // The timeout is logged in place of a later exception, which must still be observed.
            call.Discard(NullLogger.Instance);
            LogFailure(null, context.Election, name, $"no decision within {timeout.TotalSeconds:0.###} s");
            return PromotionVerdict.RequireApproval($"the policy '{name}' did not decide within {timeout.TotalSeconds:0.###} s");
        }
#pragma warning disable CA1031 // The application's code may throw anything.
        catch (Exception error)
#pragma warning restore CA1031
        {
            LogFailure(error, context.Election, name, LogText.Of(error.Message));
            return PromotionVerdict.RequireApproval(Shorten($"the policy '{name}' failed: {SecretMask.Apply(error.Message)}"));
        }
    }

    /// <summary>A policy can throw the same exceptions for its own timeouts, for example that of a database connection.</summary>
    private static bool IsDeadline(Exception error, Task call, CancellationToken timedOut) => error switch
    {
        TimeoutException => call.Exception?.InnerException != error,
        OperationCanceledException => timedOut.IsCancellationRequested,
        _ => false,
    };

    private async Task<PromotionVerdict> InvokeAsync(string name, PromotionContext context, CancellationToken cancellationToken)
    {
        if (services.GetKeyedService<IPromotionPolicy>(name) is not { } policy)
        {
            return PromotionVerdict.RequireApproval($"the policy '{name}' is not registered on the member that was asked");
        }

        var verdict = await policy.DecideAsync(context, cancellationToken).ConfigureAwait(false);
        return Bounded(verdict) ?? PromotionVerdict.RequireApproval($"the policy '{name}' decided nothing");
    }

    private void LogFailure(Exception? error, string election, string policy, string problem)
    {
        var kind = new FailureKind(policy, error?.GetType());
        lock (_lock)
        {
            if (_loggedAt.TryGetValue(kind, out var last) && timeProvider.GetElapsedTime(last) < LogInterval)
            {
                return;
            }

            _loggedAt[kind] = timeProvider.GetTimestamp();
        }

        logger.PolicyFailed(error is null ? null : LogText.Of(error), election, policy, problem);
    }

    private static string Shorten(string reason) => PlainText.Shorten(reason, CommandLimits.Reason);

    private static PromotionVerdict? Bounded(PromotionVerdict? verdict) => verdict switch
    {
        { Kind: PromotionVerdictKind.RequireApproval, Reason: { } reason } => PromotionVerdict.RequireApproval(Shorten(reason)),
        { Kind: PromotionVerdictKind.Wait, Reason: { } reason } => PromotionVerdict.Wait(Shorten(reason)),
        _ => verdict,
    };

    private readonly record struct FailureKind(string Policy, Type? ExceptionType);
}
