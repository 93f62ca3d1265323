using Failover.Administration;
using Failover.Diagnostics;
using Failover.Shared;

namespace Failover.Tests.Diagnostics;

/// <summary>What the replicated state and an alert show of an application's exception.</summary>
public sealed class ErrorTextTests
{
    [Fact]
    public void The_outer_and_the_innermost_exception_are_reported()
    {
        var error = new InvalidOperationException("See the inner exception.", new IOException("between", new TimeoutException("Slow.")));

        Assert.Equal("InvalidOperationException: See the inner exception; caused by TimeoutException: Slow.", ErrorText.Of(error));
    }

    [Fact]
    public void An_aggregate_exception_reports_the_cause_of_its_first_exception()
    {
        var error = new AggregateException(new IOException("a", new TimeoutException("slow")), new IOException("b"));

        Assert.EndsWith("(a) (b); caused by TimeoutException: slow", ErrorText.Of(error), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Host=db;Password=a b;Port=1", "Host=db;Password=(hidden);Port=1")]
    [InlineData("PWD  = 'a;b';Port=1", "PWD  =(hidden);Port=1")]
    [InlineData("Password=\"a;\"\"b\";Port=1", "Password=(hidden);Port=1")]
    [InlineData("Password=it's;Port=1", "Password=(hidden);Port=1")]
    [InlineData(
        "AccountKey=YQ==;SharedAccessKey=b;SharedAccessKeyName=c",
        "AccountKey=(hidden);SharedAccessKey=(hidden);SharedAccessKeyName=c")]
    [InlineData("GET /maps?key=a", "GET /maps?key=(hidden)")]
    [InlineData("GET /a?API_KEY=a", "GET /a?API_KEY=(hidden)")]
    [InlineData("GET /a?sv=1&sig=a", "GET /a?sv=1&sig=(hidden)")]
    [InlineData("amqp://app:a@b@mq/shop is down", "amqp://(hidden)mq/shop is down")]
    [InlineData("PartitionKey=42 not found", "PartitionKey=42 not found")]
    [InlineData("Key (id)=(7) exists.\r\n  Retry.", "Key (id)=(7) exists. Retry.")]
    public void The_member_masks_credentials_but_not_other_keys(string message, string reported) =>
        Assert.Equal($"IOException: {reported}", ErrorText.Of(new IOException(message)));

    [Theory]
    [InlineData("401 for Authorization: Bearer eyJh.eyJz-_.c2ln== at /a", "401 for Authorization: Bearer (hidden) at /a")]
    [InlineData("Sent bearer\n  7|abc. Retry.", "Sent bearer (hidden). Retry.")]
    [InlineData("Invalid bearer token: abc, retry", "Invalid bearer token: (hidden), retry")]
    [InlineData("Bearer token.abc", "Bearer (hidden)")]
    [InlineData("""{"Authorization":"Bearer abc","id":7}""", """{"Authorization":"Bearer (hidden)","id":7}""")]
    [InlineData("""{"user":"app","password":"a b;c","id":7} failed""", """{"user":"app","password":(hidden),"id":7} failed""")]
    [InlineData("""{ "clientSecret" : "a\"b\\", "API_KEY": 42 }""", """{ "clientSecret" : (hidden), "API_KEY": (hidden) }""")]
    [InlineData("{'access_token': 'a\"b', 'id': 7}", "{'access_token': (hidden), 'id': 7}")]
    [InlineData("""{"X-Api-Key":["a]","b"],"secret":{"v":"c"},"id":7}""", """{"X-Api-Key":(hidden),"secret":(hidden),"id":7}""")]
    [InlineData("""{"body":"{\"pwd\":\"a\\\"b\",\"id\":7}"}""", """{"body":"{\"pwd\":(hidden),\"id\":7}"}""")]
    [InlineData(@"{\u0022pwd\u0022:\u0022a\u0022,\u0022id\u0022:7}", @"{\u0022pwd\u0022:(hidden),\u0022id\u0022:7}")]
    [InlineData("""{"url":"http://db","password":"a@b"}""", """{"url":"http://db","password":(hidden)}""")]
    [InlineData("""{"password":"cut; off""", """{"password":(hidden)""")]
    public void Bearer_tokens_and_JSON_properties_are_masked_by_the_member_and_in_an_alert(string message, string masked)
    {
        Assert.Equal($"IOException: {masked}", ErrorText.Of(new IOException(message)));
        Assert.Equal(masked, AlertText.QuoteError(message));
        Assert.Equal(masked, AlertText.QuoteError(masked));
    }

    [Theory]
    [InlineData("amqp://app:ab/cd+e==@mq/shop is down", "amqp://(hidden)mq/shop is down")]
    [InlineData("redis://:ab/cd@cache:6379/0", "redis://(hidden)cache:6379/0")]
    [InlineData("amqp://app:/ab@mq", "amqp://(hidden)mq")]
    [InlineData("amqp://app://a/b@mq", "amqp://(hidden)mq")]
    [InlineData("amqp://app:12a/b@mq", "amqp://(hidden)mq")]
    [InlineData("amqp://app:a:1/b?c#d;e@mq", "amqp://(hidden)mq")]
    [InlineData("amqp://app:a/b@c@mq/shop", "amqp://(hidden)mq/shop")]
    [InlineData("postgres://app@server:a/b@db/shop", "postgres://(hidden)db/shop")]
    [InlineData("https://app:a/b@[fd00::1]:443/@scope/name", "https://(hidden)[fd00::1]:443/@scope/name")]
    [InlineData("https://app:ab@npm:443/@scope/name", "https://(hidden)npm:443/@scope/name")]
    [InlineData("http://a:80,amqp://app:a/b@mq,amqp://app:c/d@mq2", "http://a:80,amqp://(hidden)mq,amqp://(hidden)mq2")]
    public void A_password_with_a_slash_is_masked_in_a_URL(string message, string masked)
    {
        Assert.Equal($"IOException: {masked}", ErrorText.Of(new IOException(message)));
        Assert.Equal(masked, SecretMask.ApplyToAllKeys(masked));
    }

    [Theory]
    [InlineData("https://npm/@scope/name")]
    [InlineData("https://npm:8443/@scope/name")]
    [InlineData("mongodb://h1:27017,h2:27017/shop?appName=a@b")]
    [InlineData("https://registry/shop:v1@sha256:ab")]
    [InlineData("http://[::1]/users/ann@x.org")]
    [InlineData("http://[fd00::a]:80/users/ann@x.org")]
    [InlineData("file:///C:/Users/ann@x.org")]
    [InlineData("http://a:80,http://b/users/ann@x.org")]
    [InlineData("http://db:5432 rejected shop/ann@x.org")]
    [InlineData("""{"url":"http://db:5432","path":"/users/ann@x.org"}""")]
    public void The_host_of_a_URL_with_an_at_sign_in_its_path_is_kept(string message) =>
        Assert.Equal($"IOException: {message}", ErrorText.Of(new IOException(message)));

    /// <summary>Each text up to the at sign also looks like a user name and a password.</summary>
    [Theory]
    [InlineData("sqlserver://db:1433;database=a/b;password=top@secret")]
    [InlineData("sqlserver://db:1433;database=a/b;partitionKey=top@secret")]
    [InlineData("{'url':'http://db:80','path':'/a','partitionKey':'top@secret'}")]
    [InlineData("http://db:80,/a,Bearer:top@secret")]
    public void A_URL_does_not_expose_the_end_of_a_later_secret(string message) =>
        Assert.DoesNotMatch("top|secret", AlertText.QuoteError(ErrorText.Of(new IOException(message))));

    [Theory]
    [InlineData("The bearer token has expired, so Bearer authentication failed. Send a Bearer token.")]
    [InlineData("Bearer authorization failed")]
    [InlineData("WWW-Authenticate: Bearer realm=\"shop\"")]
    [InlineData("JwtBearer handler failed")]
    [InlineData("""{"token_type":"Bearer","token":null,"passwordPolicy":"long"}""")]
    [InlineData("Unexpected token: '}'")]
    public void Text_about_credentials_is_kept(string message) => Assert.Equal(message, AlertText.QuoteError(message));

    [Fact]
    public void Only_an_alert_masks_other_keys_in_JSON()
    {
        var reported = ErrorText.Of(new IOException("""{"partitionKey":"42","id":7}"""));

        Assert.Equal("""IOException: {"partitionKey":"42","id":7}""", reported);
        Assert.Equal("""IOException: {"partitionKey":(hidden),"id":7}""", AlertText.QuoteError(reported));
    }

    [Theory]
    [InlineData("Password=secret", 1)]
    [InlineData("{\"key\":\"42 and more than fits\"}", 1_000)]
    [InlineData("{\"key\":[42, ", 1_000)]
    [InlineData("PartitionKey=42 not found", 1)]
    [InlineData("very long ", 1_000)]
    public void The_outer_message_does_not_hide_the_inner_message_in_an_alert(string outer, int repeats)
    {
        var error = new InvalidOperationException(string.Concat(Enumerable.Repeat(outer, repeats)), new IOException("disk full"));

        var quoted = AlertText.QuoteError($"leader service Relay failed: {ErrorText.Of(error)}");

        Assert.EndsWith("; caused by IOException: disk full", quoted, StringComparison.Ordinal);
        Assert.DoesNotMatch("secret|42", quoted);
    }

    [Fact]
    public void A_credential_at_the_length_limit_is_masked()
    {
        var error = new IOException($"{new string('x', 180)} amqp://app:secret{new string('s', 30)}@mq", new IOException("refused"));

        Assert.DoesNotContain("secret", ErrorText.Of(error), StringComparison.Ordinal);
    }

    /// <summary>Quadratic time would take hours for these messages.</summary>
    [Theory]
    [InlineData("pwd=\"")]
    [InlineData("pwd='a;")]
    [InlineData("://a")]
    [InlineData("a ")]
    [InlineData(" ")]
    [InlineData("\n")]
    [InlineData("=")]
    public async Task Huge_messages_fit_into_a_reason(string part)
    {
        var message = $"a://{string.Concat(Enumerable.Repeat(part, 1_000_000 / part.Length))}=";

        var text = await Task.Run(() => ErrorText.Of(new IOException(message, new IOException(message)))).SoonAsync();

        Assert.InRange(text.Length, 1, CommandLimits.Reason - 100);
    }

    /// <summary>Quadratic time would take hours for these messages.</summary>
    [Theory]
    [InlineData("\"pwd\":", " ")]
    [InlineData("\"pwd\"", " ")]
    [InlineData("\"pwd\":\"", "\\")]
    [InlineData("\"pwd\":[", "\\\";")]
    [InlineData("\"pwd\":[", "'\"")]
    [InlineData("", "\"key\":[")]
    [InlineData("", "'pwd':\"")]
    [InlineData("", "key=\"")]
    [InlineData("Bearer", " ")]
    [InlineData("Bearer ", ".")]
    [InlineData("", "Bearer ")]
    [InlineData("", "Bearer:")]
    [InlineData("", "://a")]
    [InlineData("", "://")]
    [InlineData("", "://a:b/")]
    [InlineData("", "://:/@")]
    [InlineData("://", "a")]
    [InlineData("://", ":")]
    [InlineData("://a:", "1")]
    [InlineData("://a:1", ",a:1")]
    [InlineData("://a:", "/")]
    [InlineData("://a:/", "@")]
    [InlineData("://a:/@", "a")]
    [InlineData("://a:/", "a@")]
    public async Task Huge_messages_are_masked_in_linear_time(string start, string part)
    {
        var message = $"Password=a;{start}{string.Concat(Enumerable.Repeat(part, 1_000_000 / part.Length))}";

        var text = await Task.Run(() => SecretMask.ApplyToAllKeys(message)).SoonAsync();

        Assert.StartsWith("Password=(hidden);", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "Invalid object name [dbo].[night_run].\r\nThe statement ended.",
        "Invalid object name [dbo].[night_run]. The statement ended.")]
    [InlineData("a[0][1]: b", "a[0][1]: b")]
    [InlineData("[a](//b) ![c](d)", @"[a\u{5d}(//b) ![c\u{5d}(d)")]
    [InlineData("[a]\n(b)", @"[a\u{5d} (b)")]
    [InlineData("[a]\u200b(b)", @"[a]\u{200b}(b)")]
    [InlineData("[a]\n\n[a]: //b", "[a] [a]: //b")]
    [InlineData("<//b|a>\n@here <at>ann</at>", @"\u{3c}//b\u{7c}a\u{3e} \u{40}here \u{3c}at\u{3e}ann\u{3c}/at\u{3e}")]
    [InlineData("Password\n=a;PartitionKey=42", "Password =(hidden);PartitionKey=(hidden)")]
    public void An_alert_has_one_line_without_links_or_mentions(string reason, string quoted) =>
        Assert.Equal(quoted, AlertText.QuoteError(reason));
}
