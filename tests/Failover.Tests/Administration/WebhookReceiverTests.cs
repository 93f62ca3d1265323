using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Failover.Administration;
using Failover.Diagnostics;
using Failover.Testing;

namespace Failover.Tests.Administration;

/// <summary>What is posted, and how each response is handled.</summary>
public sealed class WebhookReceiverTests
{
    private const string Taken = "200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    private static readonly Alert Alert = new("shop/test", Alert.Test, "shop", null, "n1", "Nobody leads");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Credentials_in_the_address_authenticate_and_are_redacted()
    {
        await using var server = new CannedServer(null, Taken);
        using var webhook = new WebhookReceiver(new Uri($"http://ops:s%40cret@{server.Authority}/hook"));

        Assert.Null(await webhook.SendAsync(Alert, Cancelled));

        var basic = Convert.ToBase64String(Encoding.UTF8.GetBytes("ops:s@cret"));
        Assert.Contains($"Authorization: Basic {basic}", await server.NextAsync(), StringComparison.Ordinal);
        Assert.Equal($"The webhook at {server.Authority}", webhook.Name);
    }

    [Fact]
    public async Task An_unspecified_address_is_reported_as_a_problem()
    {
        await using var server = new CannedServer(null, Taken);
        var address = new UriBuilder($"http://{server.Authority}/hook") { Host = "0.0.0.0" }.Uri;
        Assert.SkipWhen(HttpClient.DefaultProxy.GetProxy(address) is not null, "The request would go to this machine's proxy.");
        using var webhook = new WebhookReceiver(address);

        Assert.Contains("unspecified address", (await webhook.CheckAsync(Cancelled))?.Text, StringComparison.Ordinal);
        Assert.Contains("unspecified address", (await webhook.SendAsync(Alert, Cancelled))?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_user_agent_names_Failover()
    {
        await using var server = new CannedServer(null, Taken);
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/hook"));

        Assert.Null(await webhook.SendAsync(Alert, Cancelled));

        Assert.Contains("User-Agent: Failover", await server.NextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_span_contains_the_path_or_query_of_the_address()
    {
        var secret = Guid.NewGuid().ToString();
        ConcurrentQueue<Activity> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name.Contains("System.Net", StringComparison.Ordinal),
            Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        await using var server = new CannedServer(null, Taken, Taken);
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/hook/{secret}?key={secret}"));
        using var application = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var ownAddress = new Uri($"http://{server.Authority}/own");

        Assert.Null(await webhook.CheckAsync(Cancelled));
        Assert.Null(await webhook.SendAsync(Alert, Cancelled));
        using var response = await application.GetAsync(ownAddress, Cancelled);

        string[] tags = [.. spans.SelectMany(span => span.TagObjects).Select(tag => $"{tag.Value}")];
        Assert.Contains(ownAddress.AbsoluteUri, tags);
        Assert.DoesNotContain(tags, tag => tag.Contains(secret, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/hook/abc", "Cannot POST /hook/abc", "Cannot POST (hidden)")]
    [InlineData("/hook?key=abc", "Route POST:/hook?key=abc not found", "Route POST:(hidden)(hidden) not found")]
    [InlineData("/hook/a%40b", "No route for /hook/a@b", "No route for (hidden)")]
    [InlineData("/hook/made-up-secret", @"No route for \/hook\/made-up-secret", @"No route for \/hook\/(hidden)")]
    [InlineData("/hook?v=1&key=made-up-secret", "The key made-up-secret has expired", "The key (hidden) has expired")]
    [InlineData("/api/webhooks/1", "This api has no webhooks", "This api has no webhooks")]
    [InlineData("/", "Send application/json", "Send application/json")]
    public async Task A_quoted_response_omits_the_path_and_query_of_the_address(string pathAndQuery, string body, string quote)
    {
        await using var server = new CannedServer(null, NotFound(body));
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}{pathAndQuery}"));

        var problem = await webhook.SendAsync(Alert, Cancelled);

        Assert.Equal($"it returned HTTP 404 ({quote})", problem!.Text);
    }

    [Fact]
    public async Task An_error_status_is_reported_although_its_body_stalls()
    {
        AlertProblem? problem = null;

        // On a busy machine, a short timeout can pass before the status has arrived.
        for (var milliseconds = 250; problem is null && milliseconds <= 16_000; milliseconds *= 2)
        {
            await using var server = new CannedServer(null, NotFound("No such hook")[..^1]) { KeepsConnection = true };
            using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/hook"));
            using var timeout = new CancellationTokenSource(milliseconds);
            await Record.ExceptionAsync(async () => problem = await webhook.SendAsync(Alert, timeout.Token));
        }

        Assert.Equal("it returned HTTP 404", problem?.Text);
    }

    [Fact]
    public async Task A_truncated_response_does_not_end_with_part_of_the_path()
    {
        var padding = new string('x', AlertProblem.MaxQuote - "(hidden)".Length);
        await using var server = new CannedServer(null, NotFound($"{padding}/made-up-secret was not found"));
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/made-up-secret"));

        var problem = await webhook.SendAsync(Alert, Cancelled);

        Assert.Equal($"it returned HTTP 404 ({padding}(hidden))", problem!.Text);
    }

    [Theory]
    [InlineData("400 Bad Request\r\nContent-Length: 15\r\n\r\ninvalid_payload", false, null, "it returned HTTP 400 (invalid_payload)")]
    [InlineData("401 Unauthorized\r\nContent-Length: 0\r\n\r\n", false, null, "https://NAME:PASSWORD@")]
    [InlineData("308 Moved\r\nLocation: http://other.test/secret\r\nContent-Length: 0\r\n\r\n", false, null, "at other.test. Redirects")]
    [InlineData("429 Busy\r\nRetry-After: 3\r\nContent-Length: 0\r\n\r\n", true, 3, "it returned HTTP 429")]
    [InlineData("503 Down\r\nContent-Type: text/html\r\nContent-Length: 6\r\n\r\n<html>", true, null, "it returned HTTP 503")]
    public async Task The_response_determines_whether_and_when_to_retry(
        string answer, bool mayPass, int? seconds, string reason)
    {
        await using var server = new CannedServer(null, answer);
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/hook"));

        var problem = await webhook.SendAsync(Alert, Cancelled);

        Assert.Contains(reason, problem!.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", problem.Text, StringComparison.Ordinal);
        Assert.Equal((mayPass, seconds), (problem.IsTransient, (int?)problem.RetryAfter?.TotalSeconds));
    }

    [Fact]
    public async Task The_startup_check_connects_and_sends_nothing()
    {
        await using var server = new CannedServer(null);
        using var webhook = new WebhookReceiver(new Uri($"http://{server.Authority}/hook"));

        Assert.Null(await webhook.CheckAsync(Cancelled));
        Assert.Equal("", await server.NextAsync());
    }

    [Fact]
    public async Task The_startup_check_detects_delivery_problems()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=company", key, HashAlgorithmName.SHA256);
        using var own = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
        using var certificate = X509CertificateLoader.LoadPkcs12(own.Export(X509ContentType.Pfx), null);
        await using var server = new CannedServer(certificate);
        using var webhook = new WebhookReceiver(new Uri($"https://{server.Authority}/hook"));
        Assert.Contains("its certificate was rejected", (await webhook.CheckAsync(Cancelled))!.Text, StringComparison.Ordinal);

        using var closed = new ReservedPort();
        using var nobody = new WebhookReceiver(new Uri($"http://127.0.0.1:{closed.Number}/hook"));
        Assert.Contains("refused", (await nobody.CheckAsync(Cancelled))!.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_requested_retry_delay_is_honored_and_holds_back_the_next_alert()
    {
        await using var server = new CannedServer(null, "429 Busy\r\nRetry-After: 30\r\nContent-Length: 0\r\nConnection: close\r\n\r\n", Taken, Taken);
        var options = new FailoverOptions();
        options.Alerts.Webhook = $"http://{server.Authority}/hook";
        var time = new ManualTime();
        using var log = new LogRecorder();
        using var metrics = new FailoverMetrics(() => null);
        using var receivers = new AlertReceivers(Microsoft.Extensions.Options.Options.Create(options), metrics, time);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(Cancelled);
        var delivery = new AlertDelivery(receivers, receivers.All.Single(), time, log);
        var running = delivery.RunAsync(stopping.Token);

        delivery.Post(Alert);
        delivery.Post(Alert with { Text = "over" });
        Assert.Contains("Nobody leads", await server.NextAsync(), StringComparison.Ordinal);
        await log.WaitForAsync(1531);
        Assert.Equal(1531, log.Entries[0].Id);

        await time.WaitForTimerAsync(TimeSpan.FromSeconds(30));
        Assert.False(server.HasReceived);
        time.Advance(TimeSpan.FromSeconds(30));

        Assert.Contains("Nobody leads", await server.NextAsync(), StringComparison.Ordinal);
        Assert.Contains("over", await server.NextAsync(), StringComparison.Ordinal);
        await stopping.CancelAsync();
        await running.SoonAsync();
    }

    [Theory]
    [InlineData("https://chat.googleapis.com/v1/spaces/x/messages?key=k", "text")]
    [InlineData("https://discord.com/api/webhooks/1/x", "content")]
    [InlineData("https://prod-15.uksouth.logic.azure.com/workflows/x", "attachments")]
    [InlineData("https://default1.2.environment.api.powerplatform.com/workflows/x", "attachments")]
    [InlineData("https://hooks.slack.com/services/x", "text")]
    public void Each_service_gets_its_own_message_format(string address, string field)
    {
        using var body = JsonDocument.Parse(WebhookBody.Create(new Uri(address), Alert));

        Assert.Contains(Alert.Text, body.RootElement.GetProperty(field).ToString(), StringComparison.Ordinal);

        // Google rejects unknown fields.
        Assert.Equal(address.Contains("google", StringComparison.Ordinal), body.RootElement.EnumerateObject().Count() == 1);
    }

    private static string NotFound(string body) => $"404 Not Found\r\nContent-Length: {body.Length}\r\n\r\n{body}";
}
