using System.Net;
using System.Text.Json;

namespace Failover.Cli.Http;

/// <summary>Makes values, or failures that say what to do, of what members answer.</summary>
internal static class Answers
{
    public static T Read<T>(Answer answer, string? key = null)
        where T : class
    {
        if (!answer.IsDone)
        {
            throw Refusal(answer, key);
        }

        return TryRead<T>(answer.Body) ?? throw NotUnderstood(answer.Server, "a value that this version knows", key);
    }

    public static CliException NotUnderstood(ServerAddress server, string expected, string? key = null) =>
        new(ExitCode.Failed, $"The answer of {server} is not understood: it is not {expected}.")
        {
            Key = key,
            Next =
            [
                "Check that the URL is that of the operator interface, with its path; without a path /failover is meant.",
                "A later version of the server needs a later version of this tool: dotnet tool update Failover.Cli",
            ],
        };

    /// <summary>A result that came with 200, and yet is none: a server that does not keep to the interface.</summary>
    public static CliException Refusal(OperatorResult result) => new(ExitCode.Of(result.Outcome), Sentence(result.Message))
    {
        Outcome = result.Outcome,
        Field = result.Field,
        Key = result.Key,
        Election = result.Election,
        Term = result.Term,
        Request = result.Request,
    };

    public static CliException Refusal(Answer answer, string? key)
    {
        var problem = TryRead<Problem>(answer.Body) ?? new Problem();
        var outcome =
            Enum.TryParse<OperatorOutcome>(problem.Outcome, out var parsed) && Enum.IsDefined(parsed) ? parsed : OutcomeOf(answer.Status);
        var message = problem.Detail ?? problem.Title
            ?? (IsStrangers(answer) ? $"No member answered: {answer.Server} gave {Describe(answer)}"
                : $"{answer.Server} answered {(int)answer.Status} {answer.Status}");
        return new CliException(outcome is { } known ? ExitCode.Of(known) : ExitCode.Failed, Sentence(message))
        {
            Outcome = outcome,
            Field = problem.Field,
            Key = problem.Key ?? key,
            Election = problem.Election,
            Term = problem.Term ?? 0,
            Request = problem.Request ?? 0,
            Next = NextOf(answer, isOurs: problem.Outcome is not null || problem.Detail is not null),
        };
    }

    public static CliException Unreachable(Attempts attempts, string? key)
    {
        const string ShowMembers = "To see which members are connected, run: failover status";
        if (key is not null && attempts.MayHaveActed)
        {
            return new CliException(ExitCode.Unreachable, "The command was sent but not confirmed. It may have been done, or may still be.")
            {
                Outcome = OperatorOutcome.Unknown,
                Key = key,
                Next = attempts.IsUnavailable ? [.. attempts.DescribeUncertain(), ShowMembers] : attempts.DescribeUncertain(),
            };
        }

        (string Message, IEnumerable<string> Advice) failure = attempts switch
        {
            { Heard: true, HeardOnlyStrangers: true } =>
                ("The response came from something other than a member.", AdviceOnProxies(attempts.Servers)),
            { IsUnavailable: true } => ("No member could process the request.", [ShowMembers]),
            _ => ("No member could be reached.", [AdviceOnServers(attempts.Servers)]),
        };
        return new CliException(ExitCode.Unreachable, failure.Message)
        {
            Outcome = OperatorOutcome.Unavailable,
            Key = key,
            Next = [.. attempts.Describe(), .. failure.Advice],
        };
    }

    public static string Describe(Answer answer) =>
        TryRead<Problem>(answer.Body) is { } problem && (problem.Detail ?? problem.Title) is { } text
            ? $"{(int)answer.Status}, {text}"
            : $"{(int)answer.Status} {answer.Status}{(!IsStrangers(answer) ? ""
                : answer.Proxy is { } proxy ? $" from the proxy {proxy.GetLeftPart(UriPartial.Authority)}, it seems"
                : ", which is not how a member answers")}";

    /// <summary>
    /// Whether something else seems to have answered, such as a proxy: members explain what they refuse. An application's authentication
    /// may refuse without a word.
    /// </summary>
    public static bool IsStrangers(Answer answer) =>
        TryRead<Problem>(answer.Body) is not { } problem
            ? answer.Body.Length > 0 || answer.Proxy is not null
            : problem is { Detail: null, Title: null, Outcome: null } && answer.Proxy is not null;

    public static string Describe(Exception error)
    {
        var innermost = error;
        while (innermost.InnerException is { } inner)
        {
            innermost = inner;
        }

        return error.Message.Contains(innermost.Message, StringComparison.Ordinal)
            ? error.Message
            : $"{error.Message.TrimEnd('.')}: {innermost.Message}";
    }

    private static OperatorOutcome? OutcomeOf(HttpStatusCode status) => status switch
    {
        HttpStatusCode.BadRequest => OperatorOutcome.Invalid,
        HttpStatusCode.NotFound => OperatorOutcome.NotFound,
        HttpStatusCode.Conflict => OperatorOutcome.Conflict,
        HttpStatusCode.PreconditionFailed => OperatorOutcome.Stale,
        _ => null,
    };

    private static string AdviceOnServers(IEnumerable<ServerAddress> servers) => servers.Any(server => server.IsDefault)
        ? "This is the default address. Specify members with --server or FAILOVER_SERVERS, " +
            "or save them: failover context add NAME --server URL"
        : "Check the addresses, add members with --server or FAILOVER_SERVERS, or allow more time with --timeout.";

    private static IEnumerable<string> AdviceOnProxies(IEnumerable<ServerAddress> servers) =>
        servers.FirstOrDefault(server => OutsideProxy.OfSystem.GetProxy(server.Root) is not null) is { } behind
            ? [$"Members inside your network need no proxy: add {behind.Root.Host} to the variable NO_PROXY."]
            : [];

    private static string[] NextOf(Answer answer, bool isOurs) => answer.Status switch
    {
        _ when !isOurs && answer.Proxy is not null => [.. AdviceOnProxies([answer.Server])],
        HttpStatusCode.NotFound when !isOurs && answer.Server.IsDefault => [AdviceOnServers([answer.Server])],
        HttpStatusCode.Unauthorized => ["Say who you are: --token or FAILOVER_TOKEN, or a client certificate with --cert and --key."],
        HttpStatusCode.Forbidden when !isOurs =>
        ["You may need another role, or the application has no authentication configured: then it refuses all that acts."],
        HttpStatusCode.NotFound when !isOurs =>
        [$"{answer.Server} has no such route. Is the path right? Without a path /failover is meant."],
        _ when answer.Location is { } location =>
        [$"It redirects to {location}. Use that address if you trust it; the tool does not follow with your token."],
        _ => [],
    };

    private static T? TryRead<T>(byte[] body)
        where T : class
    {
        try
        {
            return ContractJson.Read<T>(body);
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static string Sentence(string message) => message.EndsWith('.') || message.EndsWith('?') ? message : message + ".";
}
