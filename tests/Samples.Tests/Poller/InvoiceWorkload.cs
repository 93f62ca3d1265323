using Samples.Tests.Docs;

namespace Samples.Tests.Poller;

/// <summary>The poller, which sends each item to the deployment's <see cref="MailServer"/>.</summary>
internal sealed class InvoiceWorkload : Workload
{
    private const string Page = "docs/guides/leader-services.md";

    private const string Adapter =
        """
        sealed class Adapter(Func<Leadership, CancellationToken, Task> round) : IInvoices
        {
            public Task SendDueAsync(Leadership leadership, CancellationToken lost) => round(leadership, lost);
        }
        """;

    private static readonly byte[] Compiled = new DocsPage(Page, edit: code => code + Adapter).CompileApplication("class InvoiceSender");

    public override string Service => "InvoiceSender";

    public override byte[] Guide => Compiled;

    public override IReadOnlyList<string> Elections => ["invoices"];

    public override string Settings => File.ReadAllText(Path.Combine(Repository.Root, Page)).Split("```json")[1].Split("```")[0];
}
