using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;

namespace Failover.Fencing;

/// <summary>
/// Sends a leader's term with its HTTP requests, so that a service can reject requests from a former leader. An ASP.NET Core service can do
/// that with <c>RequireTerm</c> from the <c>Failover.AspNetCore</c> package.
/// </summary>
[SuppressMessage("ApiDesign", "RS0026", Justification = "No argument fits both overloads.")]
public static class HttpFence
{
    /// <summary>
    /// The header that carries the writer's term in a request, and the highest term that the service has seen in a rejection.
    /// </summary>
    public const string Header = "Failover-Term";

    /// <summary>Sends a request with the term of a leadership.</summary>
    /// <param name="client">The client.</param>
    /// <param name="request">The request.</param>
    /// <param name="leadership">
    /// The writer's leadership: the one passed to its <see cref="LeaderService"/>, or returned by
    /// <see cref="ILeaderElection.WaitForLeadershipAsync"/> when the work began.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The response, regardless of its status code. The caller must dispose of it.</returns>
    /// <exception cref="LeadershipLostException">The leadership has ended. Nothing was sent.</exception>
    /// <exception cref="StaleTermException">The service returned 412 (Precondition Failed) with a higher term.</exception>
    /// <exception cref="HttpRequestException">The service could not be reached.</exception>
    public static Task<HttpResponseMessage> SendAsync(
        HttpClient client, HttpRequestMessage request, Leadership leadership, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(leadership);
        return SendAsync(client, request, leadership.Term, leadership, cancellationToken);
    }

    /// <summary>Sends a request with the specified term.</summary>
    /// <param name="client">The client.</param>
    /// <param name="request">The request.</param>
    /// <param name="term">
    /// The writer's <see cref="Leadership.Term"/>. Do not use the term of <see cref="ILeaderElection.Current"/>, which may be the
    /// successor's.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The response, regardless of its status code. The caller must dispose of it.</returns>
    /// <exception cref="StaleTermException">The service returned 412 (Precondition Failed) with a higher term.</exception>
    /// <exception cref="HttpRequestException">The service could not be reached.</exception>
    public static Task<HttpResponseMessage> SendAsync(
        HttpClient client, HttpRequestMessage request, long term, CancellationToken cancellationToken = default) =>
        SendAsync(client, request, term, writer: null, cancellationToken);

    private static async Task<HttpResponseMessage> SendAsync(
        HttpClient client, HttpRequestMessage request, long term, Leadership? writer, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(request);
        ArgumentOutOfRangeException.ThrowIfLessThan(term, 1);
        writer?.ThrowIfLost();
        request.Headers.Remove(Header);
        request.Headers.Add(Header, term.ToString(CultureInfo.InvariantCulture));
        var response = await client.SendAsync(request, cancellationToken).ConfigureAwait(false);
        if (response.StatusCode == HttpStatusCode.PreconditionFailed
            && response.Headers.TryGetValues(Header, out var values)
            && long.TryParse(values.First(), NumberStyles.None, CultureInfo.InvariantCulture, out var highest)
            && highest > term)
        {
            response.Dispose();
            throw new StaleTermException(term, highest, writer);
        }

        return response;
    }
}
