using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace Samples.Tests.Poller;

/// <summary>The HTTP service that receives the invoices, and through which a test injects faults into the work.</summary>
internal sealed class MailServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly TaskCompletionSource _repaired = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public MailServer()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.MapPost("/{member}/{invoice}", RespondAsync);
    }

    public string Address => _app.Urls.Single();

    /// <summary>Chooses the behavior from the sender's name and the invoice's id.</summary>
    public Func<string, int, MailBehavior> Behavior { get; set; } = (_, _) => MailBehavior.Accept;

    public Task StartAsync() => _app.StartAsync(TestContext.Current.CancellationToken);

    /// <summary>Accepts all further requests, and those that hang.</summary>
    public void Repair()
    {
        Behavior = (_, _) => MailBehavior.Accept;
        _repaired.SetResult();
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task<string> RespondAsync(string member, int invoice, CancellationToken aborted)
    {
        var behavior = Behavior(member, invoice);
        switch (behavior)
        {
            case MailBehavior.Slow:
                await Task.Delay(TimeSpan.FromSeconds(5), TimeProvider.System, aborted);
                break;
            case MailBehavior.Hang:
                await _repaired.Task.WaitAsync(aborted);
                break;
        }

        return behavior.ToString();
    }
}
