namespace Failover.Cli.Commands;

internal sealed class AlertsTestCommand : CliCommand
{
    private readonly Argument<string> _member = Parsers.Name("member", "The member to test. Default: all members.", isOptional: true);

    public AlertsTestCommand()
        : base(
            "test",
            "Sends a test alert from each member to each of its configured receivers, and reports the results.",
            new Example("alerts test", "Tests all members. Each member's address must be among the configured servers."),
            new Example("alerts test n2", "Tests only n2."))
    {
        Arguments.Add(_member);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var status = await call.GetStatusAsync(StatusScope.NoElections, cancellationToken);
        string[] members = [.. status.Members.Select(member => member.Name)];
        if (call.Get(_member) is { Length: > 0 } named)
        {
            members = [KnownNames.FindMember(named, members)];
        }

        var servers = await FindServersAsync(call, cancellationToken);
        var tests = await Task.WhenAll(members.Select(member => TestAsync(call, member, servers, cancellationToken)));
        if (call.IsJson)
        {
            call.Printer.Json(tests, CliJson.Default.IReadOnlyListMemberAlertTest);
        }
        else
        {
            Print(call.Printer, tests);
        }

        var failed = tests.Count(test => !test.Works);
        if (failed > 0)
        {
            throw new CliException(
                ExitCode.Failed,
                $"{Words.Number(failed)} of {CountText.Of(tests.Length, "member")} failed the alert test.");
        }
    }

    /// <summary>Maps each member to one address, so that a member with two addresses sends only one alert.</summary>
    private static async Task<Dictionary<string, ServerAddress>> FindServersAsync(Call call, CancellationToken cancellationToken)
    {
        var members = await Task.WhenAll(call.Client.Servers.Select(server => FindMemberAsync(call, server, cancellationToken)));
        return call.Client.Servers.Zip(members)
            .Where(pair => pair.Second is not null)
            .DistinctBy(pair => pair.Second)
            .ToDictionary(pair => pair.Second!, pair => pair.First);
    }

    private static async Task<string?> FindMemberAsync(Call call, ServerAddress server, CancellationToken cancellationToken)
    {
        try
        {
            var route = $"status{StatusScope.NoElections.ToQuery()}";
            return (await call.Client.GetFromAsync<ClusterStatus>(server, route, cancellationToken)).Member;
        }
        catch (CliException)
        {
            return null;
        }
    }

    private static async Task<MemberAlertTest> TestAsync(
        Call call, string member, Dictionary<string, ServerAddress> servers, CancellationToken cancellationToken)
    {
        if (!servers.TryGetValue(member, out var server))
        {
            return new MemberAlertTest { Member = member, Problem = "not reachable at any given address; add its URL with --server" };
        }

        try
        {
            var test = await call.Client.PostToAsync<AlertTest>(server, "alerts/test", cancellationToken);
            return new MemberAlertTest
            {
                Member = member,
                Receivers = test.Receivers,
                Problem = test.Receivers.Count == 0
                    ? "no receiver is configured: set Failover:Alerts:Webhook or Failover:Alerts:Command"
                    : null,
            };
        }
        catch (CliException error)
        {
            return new MemberAlertTest { Member = member, Problem = error.Message };
        }
    }

    private static void Print(Printer printer, IReadOnlyList<MemberAlertTest> tests)
    {
        var grid = new Grid("MEMBER", "RECEIVER", "RESULT");
        foreach (var test in tests)
        {
            if (test.Problem is { } problem)
            {
                grid.Add(Piece.Strong(test.Member), "-", Piece.Bad(problem));
            }

            foreach (var receiver in test.Receivers)
            {
                grid.Add(
                    Piece.Strong(test.Member),
                    receiver.Receiver,
                    receiver.Problem is { } failure ? Piece.Bad(failure) : Piece.Good("accepted; check that it arrived"));
            }
        }

        printer.Grid(grid);
    }
}
