using Failover.Cli.Contexts;

namespace Failover.Cli.Commands;

internal sealed class ContextRemoveCommand : ContextCommand
{
    private readonly Argument<string> _name = NameArgument("The saved context.");

    public ContextRemoveCommand()
        : base("remove", "Deletes a saved context, including its token.", new Example("context remove lab", "Deletes lab."))
    {
        Arguments.Add(_name);
    }

    protected override void Run(Call call, ContextFile file)
    {
        var saved = file.Read();
        var name = saved.FindName(call.Get(_name));
        saved.Contexts.Remove(name);
        file.Write(saved.Current == name ? saved with { Current = null } : saved);
        PrintDone(
            call,
            saved.Current == name && saved.Contexts.Count > 0
                ? $"Deleted {name}. To select another context: failover context use {saved.Contexts.Keys.First()}"
                : $"Deleted {name}.");
    }
}
