using Failover.Cli.Serving;

namespace Failover.Cli.Commands;

internal sealed class ServeCommand : HostCommand
{
    public ServeCommand()
        : base(
            "serve",
            "Runs a standalone voter with the dashboard and the management API. It never leads; " +
            "applications join it as non-voting members. " +
            "Pass any setting as --Failover:Key=value.",
            ServerAddress.DefaultUrl,
            new Example("serve --anonymous", "Runs a single voter for a local trial."),
            new Example(
                "serve --member n1 --members n1=shop1:7101,n2=shop2:7101,n3=shop3:7101 --data /var/lib/failover " +
                "--Failover:TrustNetwork=true",
                "Runs one of three voters on a private network. On other networks, configure Failover:Tls instead."))
    {
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        await HostAsync(call, ReadOptions(call, SettingArguments.Read(call.Parse, call.Parse.UnmatchedTokens)), cancellationToken);
        ThrowIfFailed();
    }
}
