using Microsoft.Extensions.DependencyInjection;

namespace Failover.Leaderships;

/// <summary>
/// Classifies the exceptions of one run of a leader service, and logs each as it occurs, because the run may never end. Thread-safe.
/// </summary>
internal sealed class ServiceErrors(
    HeldLeadership leadership,
    FailedHost host,
    IServiceScopeFactory scopes,
    Func<Exception, ServiceFailure> logFailure,
    Action<Exception> logWhileStopping)
{
    private readonly TaskCompletionSource<ServiceFailure> _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();

    /// <summary>The innermost exceptions that were logged. A stop method that awaits failed work throws its exception again.</summary>
    private Exception[] _logged = [];

    /// <summary>Completes with the first exception, if that was thrown before a stop was requested.</summary>
    public Task<ServiceFailure> Failure => _failure.Task;

    /// <summary>Whether the service could not work because its host is being disposed without a stop, which is no failure.</summary>
    public bool IsHostDisposed { get; private set; }

    /// <summary>Whether <see cref="Record"/> would attribute the exception to a stop, instead of counting it as a failure.</summary>
    public bool IsPartOfStop(Exception error) => !leadership.MayBegin || IsCancelledByHost(error) || IsCausedByDisposal(error);

    public void Record(Exception error)
    {
        if (IsCausedByDisposal(error))
        {
            IsHostDisposed = true;
            return;
        }

        lock (_gate)
        {
            // The request is tested instead of a token, because the service may observe several that are cancelled one after another.
            var isStopping = !leadership.MayBegin || Failure.IsCompleted;
            if (IsCancelledByHost(error) || (isStopping && error is OperationCanceledException))
            {
                return;
            }

            var cause = error.GetBaseException();
            if (_logged.Contains(cause))
            {
                return;
            }

            _logged = [.. _logged, cause];
            if (isStopping)
            {
                logWhileStopping(error);
                return;
            }

            leadership.OnServiceFailed();
            _failure.SetResult(logFailure(error));
        }
    }

    private bool IsCancelledByHost(Exception error) => error is OperationCanceledException && host.IsStopping;

    private bool IsCausedByDisposal(Exception error) => error is ObjectDisposedException && IsContainerDisposed();

    private bool IsContainerDisposed()
    {
        try
        {
            scopes.CreateScope().Dispose();
            return false;
        }
        catch (ObjectDisposedException)
        {
            return true;
        }
    }
}
