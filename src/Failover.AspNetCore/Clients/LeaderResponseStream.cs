namespace Failover.AspNetCore.Clients;

/// <summary>A response body that fails when its leader is replaced, because a leader can also freeze after sending the headers.</summary>
internal sealed class LeaderResponseStream(HttpContent content, Stream body, CancellationToken replaced) : Stream
{
    public override bool CanRead => body.CanRead;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    /// <summary>Replaces a response's content with one that reads through this stream.</summary>
    public static async Task WrapAsync(HttpResponseMessage response, CancellationToken replaced)
    {
        var content = response.Content;
        var body = await content.ReadAsStreamAsync(CancellationToken.None).ConfigureAwait(false);
        response.Content = new StreamContent(new LeaderResponseStream(content, body, replaced));
        foreach (var (header, values) in content.Headers.NonValidated)
        {
            response.Content.Headers.TryAddWithoutValidation(header, values);
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        using var read = CancellationTokenSource.CreateLinkedTokenSource(replaced, cancellationToken);
        try
        {
            return await body.ReadAsync(buffer, read.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException error) when (replaced.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new HttpIOException(HttpRequestError.ResponseEnded, "The leader was replaced before it completed its response.", error);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) =>
        ReadAsync(buffer, offset, count, CancellationToken.None).GetAwaiter().GetResult();

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            content.Dispose();
        }

        base.Dispose(disposing);
    }
}
