using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Options;
using TaskDispatch.Endpoints;
using TaskDispatch.Store;

namespace TaskDispatch.Working;

/// <summary>
/// Runs on every member. Requests a task from the leader, computes it, and posts the result, retrying across failovers until the result is
/// recorded.
/// </summary>
public sealed partial class Worker(
    IHttpClientFactory clients, IOptions<TaskDispatchOptions> options, TimeProvider time, ILogger<Worker> logger) : BackgroundService
{
    /// <summary>Registered with <c>RouteToLeader</c>, so relative URIs reach the current leader.</summary>
    private readonly HttpClient _leader = clients.CreateClient(TaskDispatchOptions.Election);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(
        Enumerable.Range(1, options.Value.Workers).Select(number => RunAsync($"{options.Value.Member}/{number}", stoppingToken)));

    private async Task RunAsync(string name, CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                if (await RetryAsync(() => NextAsync(name, stopping), stopping) is { } item)
                {
                    // Run on the thread pool, so that a long computation does not block the other workers.
                    var result = await Task.Run(() => Computation.Run(item.Payload, item.Rounds, stopping), stopping);
                    var outcome = await RetryAsync(() => PostResultAsync(item.Id, new ResultSubmission(name, result), stopping), stopping);
                    LogResult(item.Id, outcome, name);
                }
                else
                {
                    // The leader normally long-polls. Pause to avoid a busy loop if it returns immediately.
                    await Task.Delay(options.Value.RetryDelay, time, stopping);
                }
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
        }
    }

    private async Task<WorkItem?> NextAsync(string name, CancellationToken stopping)
    {
        using var response = await _leader.PostAsJsonAsync("work/next", new WorkRequest(name), EndpointJson.Default.WorkRequest, stopping);
        return response.EnsureSuccessStatusCode().StatusCode == HttpStatusCode.NoContent
            ? null
            : await response.Content.ReadFromJsonAsync(EndpointJson.Default.WorkItem, stopping);
    }

    private async Task<ResultOutcome> PostResultAsync(long taskId, ResultSubmission result, CancellationToken stopping)
    {
        using var response = await _leader.PostAsJsonAsync(
            $"work/{taskId}/result", result, EndpointJson.Default.ResultSubmission, stopping);
        if (response.StatusCode == HttpStatusCode.NotFound)
        {
            return ResultOutcome.UnknownTask;
        }

        var receipt = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync(EndpointJson.Default.ResultReceipt, stopping);
        return receipt?.Outcome ?? throw new HttpRequestException("The leader returned an empty response.");
    }

    /// <summary>
    /// <c>RouteToLeader</c> does not repeat a request that a lost leader may have processed. Both requests are safe to repeat: an overdue
    /// assignment is reassigned, and only a task's first result is recorded.
    /// </summary>
    private async Task<T> RetryAsync<T>(Func<Task<T>> send, CancellationToken stopping)
    {
        // The first retry needs no delay, because the client waits for the next leader.
        for (var delay = TimeSpan.Zero; ; delay = options.Value.RetryDelay)
        {
            try
            {
                return await send();
            }
            catch (Exception error) when (error is HttpRequestException or JsonException or OperationCanceledException)
            {
                stopping.ThrowIfCancellationRequested();
                LogRetry(error.Message);
                await Task.Delay(delay, time, stopping);
            }
        }
    }

    [LoggerMessage(1, LogLevel.Debug, "Task {TaskId}: {Outcome}, by {Worker}")]
    private partial void LogResult(long taskId, ResultOutcome outcome, string worker);

    [LoggerMessage(2, LogLevel.Debug, "Request to the leader failed, retrying: {Reason}")]
    private partial void LogRetry(string reason);
}
