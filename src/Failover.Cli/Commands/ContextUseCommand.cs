using Failover.Cli.Contexts;

namespace Failover.Cli.Commands;

internal sealed class ContextUseCommand : ContextCommand
{
    private readonly Argument<string> _name = NameArgument("The saved context.");

    public ContextUseCommand()
        : base(
            "use",
            "Sets the current context, which commands use by default.",
            new Example("context use prod", "Switches to prod."))
    {
        Arguments.Add(_name);
    }

    protected override void Run(Call call, ContextFile file)
    {
        var saved = file.Read();
        var name = saved.FindName(call.Get(_name));
        file.Write(saved with { Current = name });
        PrintDone(call, $"Switched to {name}: {string.Join(", ", saved.Contexts[name].Servers)}.");
    }
}
