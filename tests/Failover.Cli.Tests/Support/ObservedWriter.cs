using System.Text;

namespace Failover.Cli.Tests.Support;

/// <summary>Keeps what is written, and lets a test wait for a text.</summary>
internal sealed class ObservedWriter : TextWriter
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Lock _lock = new();
    private readonly StringBuilder _text = new();
    private readonly List<(string Text, TaskCompletionSource Seen)> _waiting = [];

    public override Encoding Encoding => Encoding.UTF8;

    /// <summary>The text, with the platform's line endings replaced by line feeds.</summary>
    public string Text
    {
        get
        {
            lock (_lock)
            {
                return _text.ToString().Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
            }
        }
    }

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(string? value)
    {
        lock (_lock)
        {
            _text.Append(value);
            var text = Text;
            _waiting.RemoveAll(waiting => text.Contains(waiting.Text, StringComparison.Ordinal) && waiting.Seen.TrySetResult());
        }
    }

    public Task WaitForAsync(string text)
    {
        lock (_lock)
        {
            if (Text.Contains(text, StringComparison.Ordinal))
            {
                return Task.CompletedTask;
            }

            var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _waiting.Add((text, seen));
            return seen.Task.WaitAsync(Patience);
        }
    }
}
