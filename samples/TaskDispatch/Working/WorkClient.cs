using System.Net;
using TaskDispatch.Endpoints;
using TaskDispatch.Store;

namespace TaskDispatch.Working;

/// <summary>The HTTP client for the leader's work endpoints. Thread-safe.</summary>
public sealed class WorkClient(HttpClient http)
{
    /// <summary>Requests a task with a long poll.</summary>
    /// <returns>A task, or null if the long poll timed out.</returns>
    /// <exception cref="HttpRequestException">The member is unreachable, is not the leader, or had a database error.</exception>
    public async Task<WorkItem?> NextAsync(Uri leader, string worker, CancellationToken cancellationToken)
    {
        using var answer = await http.PostAsJsonAsync(
            new Uri(leader, "work/next"), new WorkRequest(worker), EndpointJson.Default.WorkRequest, cancellationToken);
        answer.EnsureSuccessStatusCode();
        return answer.StatusCode == HttpStatusCode.NoContent
            ? null
            : await answer.Content.ReadFromJsonAsync(EndpointJson.Default.WorkItem, cancellationToken);
    }

    /// <summary>Posts a result. When this method returns, the task either has a result or does not exist.</summary>
    /// <exception cref="HttpRequestException">The member is unreachable, is not the leader, or had a database error.</exception>
    public async Task<ResultOutcome> PostResultAsync(
        Uri leader, long taskId, string worker, string result, CancellationToken cancellationToken)
    {
        using var answer = await http.PostAsJsonAsync(
            new Uri(leader, $"work/{taskId}/result"),
            new ResultSubmission(worker, result),
            EndpointJson.Default.ResultSubmission,
            cancellationToken);
        if (answer.StatusCode == HttpStatusCode.NotFound)
        {
            return ResultOutcome.UnknownTask;
        }

        answer.EnsureSuccessStatusCode();
        var receipt = await answer.Content.ReadFromJsonAsync(EndpointJson.Default.ResultReceipt, cancellationToken);
        return receipt?.Outcome ?? throw new HttpRequestException("The leader returned an empty response.");
    }
}
