using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Reflection;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Diagnostics;

/// <summary>No exception of the application's loggers, listeners or timeout callbacks reaches the library.</summary>
public sealed class GuardTests
{
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly string _name = Guid.NewGuid().ToString();

    [Fact]
    public void The_other_providers_receive_every_message_while_one_throws()
    {
        using var working = new LogRecorder();
        using var broken = new BrokenProvider();
        using var factory = new LoggerFactory([broken, working]);
        using var guarded = new GuardedLoggerFactory(factory);
        var logger = guarded.CreateLogger("test");

        using (logger.BeginScope("scope"))
        {
            logger.WarmUpAbandoned();
        }

        Assert.Equal([2516], working.TakeIds());
    }

    [Fact]
    public void A_logger_that_could_not_be_created_is_created_later()
    {
        using var working = new LogRecorder();
        using var broken = new BrokenProvider { FailsToCreate = true };
        using var factory = new LoggerFactory([broken, working]);
        using var guarded = new GuardedLoggerFactory(factory);
        var logger = guarded.CreateLogger("test");
        logger.WarmUpAbandoned();

        broken.FailsToCreate = false;
        logger.ResignedWhileStarved();

        Assert.Equal([2518], working.TakeIds());
    }

    [Fact]
    public void No_class_obtains_a_logger_or_an_instrument_without_its_guard()
    {
        Type[] guards = [typeof(GuardedLoggerFactory), typeof(Shared.GuardedLogger), typeof(ThrottledLoggerFactory)];
        var types = typeof(GuardedLoggerFactory).Assembly.GetTypes().Except(guards).ToArray();

        Assert.DoesNotContain(types, type => type.GetConstructors().SelectMany(each => each.GetParameters()).Any(IsUnguarded));
        Assert.DoesNotContain(types, type => type.GetFields(Declared).Any(field => field.FieldType.IsSubclassOf(typeof(Instrument))));

        static bool IsUnguarded(ParameterInfo parameter) =>
            parameter.ParameterType == typeof(ILoggerFactory) || parameter.ParameterType.Name == typeof(ILogger<>).Name;
    }

    [Theory]
    [InlineData("published")]
    [InlineData("measured")]
    [InlineData("completed")]
    public void A_metric_listener_that_throws_costs_only_its_metric(string step)
    {
        var thrown = 0;
        using var listener = new MeterListener { MeasurementsCompleted = (_, _) => Reach("completed") };
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Name == _name)
            {
                Reach("published");
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>((_, _, _, _) => Reach("measured"));
        listener.Start();

        using (var meter = new GuardedMeter(new Meter(_name)))
        {
            meter.CreateCounter<long>("calls", "{call}", "Calls.").Record(1);
        }

        Assert.Equal(1, thrown);

        void Reach(string reached)
        {
            if (reached == step)
            {
                thrown++;
                throw new InvalidOperationException(step);
            }
        }
    }

    [Theory]
    [InlineData("sampled")]
    [InlineData("started")]
    [InlineData("failed")]
    [InlineData("stopped")]
    public void An_activity_listener_that_throws_leaves_the_span_of_the_caller_current(string step)
    {
        var thrown = 0;
        using var source = new ActivitySource(_name);
        using var listener = new ActivityListener
        {
            ShouldListenTo = candidate => candidate == source,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => Reach("sampled"),
            ActivityStarted = _ => Reach("started"),
            ExceptionRecorder = (Activity _, Exception _, ref TagList _) => Reach("failed"),
            ActivityStopped = _ => Reach("stopped"),
        };
        ActivitySource.AddActivityListener(listener);
        using var caller = new Activity("caller");
        caller.Start();

        using (var span = GuardedActivity.Start(source, "operation"))
        {
            span?.Fail(new TimeoutException());
        }

        Assert.Equal(1, thrown);
        Assert.Same(caller, Activity.Current);

        ActivitySamplingResult Reach(string reached)
        {
            if (reached == step)
            {
                thrown++;
                throw new InvalidOperationException(step);
            }

            return ActivitySamplingResult.AllDataAndRecorded;
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_token_callback_that_throws_reaches_neither_the_timer_nor_the_stopping_host(bool isStopping)
    {
        var time = new ManualTime();
        using var stopping = new CancellationTokenSource();
        using var timeout = new CallTimeout(TimeSpan.FromSeconds(1), time, stopping.Token);
        var lastCallback = timeout.Token.CancelledAsync();
        timeout.Token.Register(() => throw new InvalidOperationException("broken"));

        if (isStopping)
        {
            await stopping.CancelAsync();
        }
        else
        {
            time.Advance(TimeSpan.FromSeconds(1));
        }

        await lastCallback;
    }

    private sealed class BrokenProvider : ILoggerProvider, ILogger
    {
        public bool FailsToCreate { get; set; }

        public ILogger CreateLogger(string categoryName) => FailsToCreate ? throw new IOException("broken") : this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => throw new IOException("broken");

        public bool IsEnabled(LogLevel logLevel) => throw new IOException("broken");

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            throw new IOException("broken");

        public void Dispose()
        {
        }
    }
}
