using System.Net;
using System.Net.Sockets;
using System.Reflection;

namespace Samples.Tests.Docs;

/// <summary>The C# of the manual compiles as it stands, and what can be run does what the page says.</summary>
[Collection<RunsAlone>]
public sealed class ExampleTests
{
    public static TheoryData<string> Pages() => [.. Directory.EnumerateFiles(Repository.Root, "*.md", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Repository.Root, file).Replace('\\', '/'))
        .Where(page => page == "README.md" || page.StartsWith("docs/", StringComparison.Ordinal))
        .Where(page => File.ReadAllText(Path.Combine(Repository.Root, page)).Contains("```csharp", StringComparison.Ordinal))
        .Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Examples_compile(string page) => Assert.Empty(new DocsPage(page).Errors);

    [Fact]
    public void The_readme_example_compiles_in_a_console_project() => Assert.Empty(new DocsPage("README.md", isWebProject: false).Errors);

    /// <summary>Otherwise the leader on a Thai machine would run the job of 2026-12-31 again, as that of 2569-12-31.</summary>
    [Theory]
    [MemberData(nameof(Pages))]
    public void Examples_write_the_same_text_in_every_language(string page) => Assert.Empty(new DocsPage(page).TextOfOneLanguage);

    [Fact]
    public Task The_failover_test_of_the_testing_guide_passes() => RunAsync(new DocsPage("docs/guides/testing.md").Load("FailoverTests"));

    [Fact]
    public Task The_unit_test_of_the_testing_guide_passes() => RunAsync(new DocsPage("docs/guides/testing.md").Load("PollerTests"));

    [Fact]
    public async Task The_hang_test_of_the_testing_guide_passes()
    {
        try
        {
            await RunAsync(new DocsPage("docs/guides/testing.md").Load("HangTests"));
        }
        finally
        {
            // StopHost sets the exit code of the process.
            Environment.ExitCode = 0;
        }
    }

    [Theory]
    [InlineData("Failover__Join", "{0}")]
    [InlineData("Failover__Members", "n1={0}")]
    public async Task The_web_tests_of_the_guide_contact_neither_the_configured_cluster_nor_its_webhook(string setting, string value)
    {
        const string Webhook = "Failover__Alerts__Webhook";
        using var production = new TcpListener(IPAddress.Loopback, 0);
        production.Start();
        Environment.SetEnvironmentVariable(setting, value.Replace("{0}", $"{production.LocalEndpoint}", StringComparison.Ordinal));
        Environment.SetEnvironmentVariable(Webhook, $"http://{production.LocalEndpoint}/hook");
        try
        {
            await RunAsync(new DocsPage("docs/guides/testing.md").Load("ShopTests"));
        }
        finally
        {
            Environment.SetEnvironmentVariable(setting, null);
            Environment.SetEnvironmentVariable(Webhook, null);
        }

        Assert.False(production.Pending());
    }

    private static async Task RunAsync(Type type)
    {
        var tests = type.GetMethods().Where(method => method.GetCustomAttribute<FactAttribute>() is not null).ToList();
        Assert.NotEmpty(tests);
        foreach (var test in tests)
        {
            await (Task)test.Invoke(Activator.CreateInstance(type), null)!;
        }
    }
}
