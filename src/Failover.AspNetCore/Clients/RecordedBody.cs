using System.IO.Pipelines;

namespace Failover.AspNetCore.Clients;

/// <summary>
/// Serializes a request body once, and keeps its bytes so that it can be sent again, even while it is still being produced. Serializing
/// it twice could yield other bytes, or none if its source is a stream or an enumerator. Calls must not overlap.
/// </summary>
#pragma warning disable CA1001 // The source may still use the token, and its source holds no timer.
internal sealed class RecordedBody(HttpContent source)
#pragma warning restore CA1001
{
    /// <summary>The default limit of a gRPC message. A longer body is streamed without being kept.</summary>
    public const int MaxLength = 4 * 1024 * 1024;

    private readonly Pipe _pipe = new(new PipeOptions(useSynchronizationContext: false));
    private readonly CancellationTokenSource _closed = new();
    private Task? _serializing;
    private volatile bool _isComplete = true;

    /// <summary>Whether all bytes so far have been kept.</summary>
    public bool CanResend => _isComplete;

    /// <summary>Stops keeping bytes, because no retry will follow. Thread-safe.</summary>
    public void StopRecording() => _isComplete = false;

    /// <summary>Writes the kept bytes, and then the rest as it is produced.</summary>
    public async Task CopyToAsync(Stream destination, CancellationToken cancellationToken)
    {
        if (_serializing is not null && !CanResend)
        {
            throw new HttpRequestException($"The request body cannot be sent again, because it is longer than {MaxLength} bytes.");
        }

        _serializing ??= SerializeAsync();

        // Makes the first read return the kept bytes without waiting for new ones.
        var reader = _pipe.Reader;
        reader.CancelPendingRead();
        for (long sent = 0; ;)
        {
            var read = await reader.ReadAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                foreach (var segment in read.Buffer.Slice(sent))
                {
                    await destination.WriteAsync(segment, cancellationToken).ConfigureAwait(false);
                }
            }
            finally
            {
                if (read.Buffer.Length > MaxLength)
                {
                    StopRecording();
                }

                sent = CanResend ? read.Buffer.Length : 0;
                reader.AdvanceTo(sent > 0 ? read.Buffer.Start : read.Buffer.End, read.Buffer.End);
            }

            if (read.IsCompleted)
            {
                return;
            }

            // The server may have to respond to these bytes before the source produces more.
            await destination.FlushAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Releases the bytes, and stops a source that has not finished.</summary>
    public async Task CloseAsync()
    {
        var isProducing = _serializing is { IsCompleted: false };
        await _pipe.Reader.CompleteAsync(isProducing ? new IOException("The request has ended.") : null).ConfigureAwait(false);
        await _closed.CancelAsync().ConfigureAwait(false);
    }

    private async Task SerializeAsync()
    {
        Exception? failure = null;
        try
        {
            // On the thread pool, because a source that writes synchronously blocks until the pipe is read.
            await Task.Run(() => source.CopyToAsync(_pipe.Writer.AsStream(leaveOpen: true), _closed.Token)).ConfigureAwait(false);
        }
#pragma warning disable CA1031 // The pipe's reader rethrows it.
        catch (Exception error)
#pragma warning restore CA1031
        {
            failure = error;
        }

        await _pipe.Writer.CompleteAsync(failure).ConfigureAwait(false);
    }
}
