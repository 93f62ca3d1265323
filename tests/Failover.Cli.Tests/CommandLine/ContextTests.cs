namespace Failover.Cli.Tests.CommandLine;

/// <summary>Saved contexts, which replace addresses on the command line.</summary>
public sealed class ContextTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private string FilePath => _directory.PathOf("own", "contexts.json");

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task The_first_saved_context_becomes_current_and_others_are_selected_by_name()
    {
        await using var prod = await FakeMember.StartAsync();
        await using var lab = await FakeMember.StartAsync();

        Assert.Equal(0, await New().RunAsync("context", "add", "prod", "--server", prod.Url, "--token", "secret"));
        Assert.Equal(0, await New().RunAsync("context", "add", "lab", "--server", lab.Url));
        Assert.Equal(0, await New().RunAsync("members"));
        Assert.Equal("Bearer secret", Assert.Single(prod.Received).Headers["Authorization"]);
        Assert.Equal(0, await New().RunAsync("members", "--context", "LAB"));
        Assert.False(Assert.Single(lab.Received).Headers.ContainsKey("Authorization"));
        Assert.Equal(0, await New().RunAsync("context", "use", "lab"));
        Assert.Equal(0, await New().RunAsync("members"));
        Assert.Equal(2, lab.Received.Count);

        var list = New();
        Assert.Equal(0, await list.RunAsync("context", "list"));
        Assert.Contains("prod", list.Out.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", list.Out.Text, StringComparison.Ordinal);
        Assert.Equal(0, await New().RunAsync("context", "remove", "lab"));
        Assert.Equal(2, await New().RunAsync("members"));
    }

    [Fact]
    public async Task The_command_line_and_the_variable_override_the_context_without_its_secrets()
    {
        await using var saved = await FakeMember.StartAsync();
        await using var named = await FakeMember.StartAsync();
        await New().RunAsync("context", "add", "prod", "--server", saved.Url, "--token", "secret");

        Assert.Equal(0, await New().RunAsync("members", "--server", named.Url));
        Assert.Equal(0, await New().With("FAILOVER_SERVERS", named.Url).RunAsync("members"));

        Assert.Empty(saved.Received);
        Assert.Equal(2, named.Received.Count);
        Assert.All(named.Received, request => Assert.False(request.Headers.ContainsKey("Authorization")));
    }

    [Fact]
    public async Task Only_its_owner_can_read_the_file()
    {
        await New().RunAsync("context", "add", "prod", "--server", "localhost:8080", "--token", "secret");

        Output.PrivateFileTests.AssertPrivate(FilePath);
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(Path.GetDirectoryName(FilePath)!));
        }

        Assert.Equal([FilePath], Directory.GetFiles(Path.GetDirectoryName(FilePath)!));
    }

    [Fact]
    public async Task Mistakes_are_explained_and_lose_no_context()
    {
        await New().RunAsync("context", "add", "prod", "--server", "localhost:8080");

        await RefusedAsync("The context prod already exists.", "context", "add", "Prod", "--server", "localhost:9090");
        await RefusedAsync("Did you mean prod?", "context", "use", "prd");
        await RefusedAsync("needs the address of at least one member", "context", "add", "lab");
        await File.WriteAllTextAsync(FilePath, "{ \"current\": ", TestContext.Current.CancellationToken);
        await RefusedAsync("cannot be read", "members");
        await RefusedAsync("cannot be read", "context", "add", "lab", "--server", "localhost:8080");
        Assert.Equal("{ \"current\": ", await File.ReadAllTextAsync(FilePath, TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("context list")]
    [InlineData("status --output json")]
    public async Task A_syntax_error_has_its_position_and_does_not_print_the_tokens_that_follow_it(string line)
    {
        await New().RunAsync("context", "add", "test", "--server", "localhost:8080");
        const string Content = """
            {
              "current": test, "contexts": { "test": { "servers": ["localhost:8080"], "token": "s3cret" } }
            }
            """;
        await File.WriteAllTextAsync(FilePath, Content, TestContext.Current.CancellationToken);
        var tool = New();

        Assert.Equal(2, await tool.RunAsync(line.Split(' ')));

        Assert.DoesNotContain("s3cret", tool.Out.Text + tool.Error.Text, StringComparison.Ordinal);
        var error = Assert.Single(tool.ServiceErrors);
        Assert.Contains($"{FilePath} cannot be read: Invalid JSON at line 2, position 15.", error, StringComparison.Ordinal);
    }

    private Tool New() => new Tool().With("FAILOVER_CONFIG", FilePath);

    private async Task RefusedAsync(string message, params string[] line)
    {
        var tool = New();
        Assert.Equal(2, await tool.RunAsync(line));
        Assert.Contains(message, tool.Error.Text, StringComparison.Ordinal);
    }
}
