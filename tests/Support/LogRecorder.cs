using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Failover.TestSupport;

/// <summary>A <see cref="FakeLogger"/> that is also a provider, and whose messages a test can wait for.</summary>
internal sealed class LogRecorder : FakeLogger, ILoggerProvider
{
    private readonly Signal _changed = new();
    private int _consumed;

    public LogRecorder()
        : this(new FakeLogCollectorOptions())
    {
    }

    private LogRecorder(FakeLogCollectorOptions options)
        : base(FakeLogCollector.Create(options))
    {
        // The formatter is the only callback that receives the record, and it is called only if there is a sink.
        options.OutputSink = _ => _changed.Raise();
        options.OutputFormatter = record =>
        {
            Logged?.Invoke(record);
            return "";
        };
    }

    /// <summary>Raised for each message, on the thread that logs it.</summary>
    public event Action<FakeLogRecord>? Logged;

    /// <summary>The event id and text of every message. The text ends with the exception, if there is one.</summary>
    public IReadOnlyList<(int Id, string Text)> Entries => [.. Collector.GetSnapshot().Select(record => (record.Id.Id, TextOf(record)))];

    /// <summary>The warnings and errors, each as its event id, a space and its text.</summary>
    public IReadOnlyList<string> Warnings =>
        [.. Collector.GetSnapshot().Where(record => record.Level >= LogLevel.Warning).Select(record => $"{record.Id.Id} {TextOf(record)}")];

    /// <summary>The texts of the messages with an event id.</summary>
    public IEnumerable<string> Of(int eventId) => Collector.GetSnapshot().Where(record => record.Id.Id == eventId).Select(TextOf);

    /// <summary>Waits until a message with this event id contains the text, and returns the message.</summary>
    public async Task<string> WaitForAsync(int eventId, string text = "")
    {
        string? found = null;
        await _changed.UntilAsync(
            () => (found = Of(eventId).FirstOrDefault(message => message.Contains(text, StringComparison.Ordinal))) is not null,
            () => $"event {eventId} with '{text}' in:\n{string.Join('\n', Entries)}");
        return found!;
    }

    /// <summary>Consumes messages up to the next one with this event id, waiting for it if necessary.</summary>
    public async Task<(LogLevel Level, string Message)> NextAsync(int eventId)
    {
        while (true)
        {
            await _changed.UntilAsync(() => Collector.Count > _consumed, $"event {eventId}");
            foreach (var record in Collector.GetSnapshot().Skip(_consumed))
            {
                _consumed++;
                if (record.Id.Id == eventId)
                {
                    return (record.Level, record.Message);
                }
            }
        }
    }

    /// <summary>Consumes all messages, and returns their event ids.</summary>
    public List<int> TakeIds()
    {
        var ids = Collector.GetSnapshot().Skip(_consumed).Select(record => record.Id.Id).ToList();
        _consumed += ids.Count;
        return ids;
    }

    /// <summary>Runs an action for each later message that contains the text, on the thread that logs it.</summary>
    public void When(string text, Action action) => Logged += record =>
    {
        if (record.Message.Contains(text, StringComparison.Ordinal))
        {
            action();
        }
    };

    public void Clear()
    {
        Collector.Clear();
        _consumed = 0;
    }

    public ILogger CreateLogger(string categoryName) => new FakeLogger(Collector, categoryName);

    public ILogger<T> CreateLogger<T>() => new FakeLogger<T>(Collector);

    /// <summary>If disposed with the class of a failed test, writes the messages to the test's output.</summary>
    public void Dispose()
    {
        if (TestContext.Current is { TestState.Result: TestResult.Failed, TestOutputHelper: { } output })
        {
            foreach (var record in Collector.GetSnapshot())
            {
                output.WriteLine($"{record.Timestamp:HH:mm:ss.fff} {record.Id.Id} {TextOf(record)}");
            }
        }
    }

    public static string TextOf(FakeLogRecord record) => record.Exception is { } error ? $"{record.Message} {error}" : record.Message;
}
