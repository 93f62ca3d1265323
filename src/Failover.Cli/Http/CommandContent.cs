using System.Net;
using System.Net.Http.Headers;
using System.Text;

namespace Failover.Cli.Http;

/// <summary>A JSON request body that records whether it was sent. A command that timed out while connecting had no effect.</summary>
internal sealed class CommandContent : HttpContent
{
    private readonly byte[] _json;
    private volatile bool _wasSent;

    public CommandContent(string json)
    {
        _json = Encoding.UTF8.GetBytes(json);
        Headers.ContentType = new MediaTypeHeaderValue("application/json", "utf-8");
    }

    public bool WasSent => _wasSent;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
    {
        _wasSent = true;
        await stream.WriteAsync(_json, cancellationToken);
    }

    protected override bool TryComputeLength(out long length)
    {
        length = _json.Length;
        return true;
    }
}
