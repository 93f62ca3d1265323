namespace Failover.Cli.Http;

/// <summary>Reads the body of a response. One that is too large has a dedicated error, because the member is not down.</summary>
internal static class ResponseBody
{
    /// <summary>Several times the whole status of the largest cluster. It only stops a response that never ends.</summary>
    public const int MaxBytes = 1 << 30;

    /// <summary>A member that has sent this much before the timeout was responding.</summary>
    public const int LargeBytes = Mebibyte;

    private const int Mebibyte = 1 << 20;
    private const int ChunkBytes = 1 << 16;

    /// <summary>Returns the whole body.</summary>
    /// <param name="response">The response, of which only the headers have been read.</param>
    /// <param name="server">The member.</param>
    /// <param name="deadline">Cancelled at the timeout.</param>
    /// <param name="linked">Cancelled at the timeout, or when the response is no longer needed.</param>
    /// <exception cref="CliException">The body exceeds the limit, or is a large one that was still arriving at the timeout.</exception>
    public static async Task<byte[]> ReadAsync(
        HttpResponseMessage response, ServerAddress server, CancellationToken deadline, CancellationToken linked)
    {
        // The outcome of a command whose response is cut off is unknown, which the caller must report instead.
        var isRead = response.RequestMessage?.Method == HttpMethod.Get;
        using var body = new MemoryStream();
        var chunk = new byte[ChunkBytes];
        try
        {
            await using var stream = await response.Content.ReadAsStreamAsync(linked);
            int count;
            while ((count = await stream.ReadAsync(chunk, linked)) > 0)
            {
                if ((response.Content.Headers.ContentLength ?? body.Length + count) > MaxBytes)
                {
                    throw TooLarge($"The response from {server} is larger than {Words.Number(MaxBytes / Mebibyte)} MiB.", "");
                }

                await body.WriteAsync(chunk.AsMemory(0, count), linked);
            }
        }
        catch (OperationCanceledException) when (isRead && deadline.IsCancellationRequested && body.Length >= LargeBytes)
        {
            throw TooLarge(
                $"The response from {server} was incomplete at the timeout, after {Words.Number(body.Length / Mebibyte)} MiB.",
                ", or allow more time with --timeout");
        }

        return body.ToArray();
    }

    private static CliException TooLarge(string message, string alternative) => new(ExitCode.Failed, message)
    {
        IsResponseTooLarge = true,
        Next = [$"Select fewer elections with --name, --member or --state{alternative}."],
    };
}
