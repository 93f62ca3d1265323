using System.Diagnostics;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>The logging provider and the listeners of one member.</summary>
internal sealed class FaultyTelemetry : ILoggerProvider
{
    private const string RoundSource = "Failover.Rounds";

    /// <summary>Listeners receive the events of the whole process, so the asynchronous flow identifies the member.</summary>
    private static readonly AsyncLocal<FaultyTelemetry> Current = new();

    private readonly FaultSwitch _fault;
    private readonly MeterListener _metrics = new();
    private readonly ActivityListener _activities;

    public FaultyTelemetry(FaultSwitch fault)
    {
        _fault = fault;
        _metrics.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Name == "Failover" && Current.Value == this)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _metrics.SetMeasurementEventCallback<int>((_, _, _, _) => fault.Reach(CallSite.MetricListener));
        _metrics.SetMeasurementEventCallback<long>((_, _, _, _) => fault.Reach(CallSite.MetricListener));
        _metrics.SetMeasurementEventCallback<double>((instrument, _, _, _) =>
            fault.Reach(instrument.Name == "failover.round.duration" ? CallSite.RoundListenerEnd : CallSite.MetricListener));
        _metrics.Start();
        _activities = new ActivityListener
        {
            ShouldListenTo = source => source.Name is "Failover" or RoundSource,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) =>
                Current.Value == this ? ActivitySamplingResult.AllData : ActivitySamplingResult.None,
            ActivityStarted = span =>
                ReachInOwnFlow(span.Source.Name == RoundSource ? CallSite.RoundListenerStart : CallSite.ActivityStart),
            ActivityStopped = span => ReachInOwnFlow(span.Source.Name == RoundSource ? CallSite.RoundListenerEnd : CallSite.ActivityStop),
        };
        ActivitySource.AddActivityListener(_activities);
    }

    /// <summary>Attributes the current asynchronous flow, and everything that it starts, to this member.</summary>
    public void OwnCurrentFlow() => Current.Value = this;

    public ILogger CreateLogger(string categoryName) => new FaultyLogger(_fault, categoryName);

    public void Dispose()
    {
        _metrics.Dispose();
        _activities.Dispose();
    }

    private void ReachInOwnFlow(CallSite site)
    {
        if (Current.Value == this)
        {
            _fault.Reach(site);
        }
    }

    private sealed class FaultyLogger(FaultSwitch fault, string category) : ILogger, IDisposable
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull
        {
            // A scope that blocks in the health check service would count as a blocked check.
            if (!category.StartsWith("Failover", StringComparison.Ordinal))
            {
                return null;
            }

            fault.Reach(CallSite.LogScopeBegin);
            return this;
        }

        /// <summary>Ends a scope.</summary>
        public void Dispose() => fault.Reach(CallSite.LogScopeEnd);

        public bool IsEnabled(LogLevel logLevel)
        {
            fault.Reach(CallSite.LoggerFilter);
            return true;
        }

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            fault.Reach(CallSite.Logger);
    }
}
