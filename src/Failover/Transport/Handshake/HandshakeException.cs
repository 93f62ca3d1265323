namespace Failover.Transport;

/// <summary>A handshake was rejected. The message gives the reason, with the values that differ.</summary>
/// <param name="message">The reason, for the log.</param>
/// <param name="code">The response code to send, or the one received; null if the peer does not use this protocol.</param>
internal sealed class HandshakeException(string message, ResponseCode? code = null) : IOException(message)
{
    public ResponseCode? Code { get; } = code;
}
