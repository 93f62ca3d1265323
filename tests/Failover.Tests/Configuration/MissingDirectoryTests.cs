using Failover.Configuration;
using Failover.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Failover.Tests.Configuration;

/// <summary>A deployed voter that has no <c>DataDirectory</c>. No member starts, so the addresses are never used.</summary>
public sealed class MissingDirectoryTests : IDisposable
{
    private const string Error = "Failover:DataDirectory = (not set): this voter needs a directory that survives restarts and " +
        "deployments: an absolute path outside the application's folder, which in a container is on a volume.";

    private static readonly (string, string?)[] Voter = [("Member", "n1"), ("Members", "n1=n1.example:7101,n2=n2.example:7101")];

    private static readonly (string, string?)[] OnlyVoter = [("Member", "n1"), ("Members", "n1=127.0.0.1:7101")];

    private readonly string _application = $"failover-directory-tests-{Guid.NewGuid():N}";

    private string _environment = Environments.Production;

    public void Dispose()
    {
        var folder = Path.GetFullPath(Path.Combine(DefaultOf("n1"), "..", ".."));
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Theory]
    [InlineData("n1=n1.example:7101", "ListenAddress", "127.0.0.1:7101")]
    [InlineData("n1=127.0.0.1:7101,n2=192.0.2.2:7101", "WarmUp", "false")]
    [InlineData("n1=127.0.0.1:7101", "ListenAddress", "*:7101")]
    [InlineData("n1=127.0.0.1:7101", "ClusterAddress", "n1.example:7101")]
    [InlineData("n1=n1.example:7101", "Witness", "true")]
    [InlineData("n1=127.0.0.1:7101", "WarmUp", "false")]
    public void It_is_rejected_with_its_default_path_which_is_not_created(string members, string key, string value)
    {
        var error = Assert.Single(Errors(("Member", "n1"), ("Members", members), (key, value)));

        Assert.StartsWith(Error, error, StringComparison.Ordinal);
        Assert.Contains($"The default directory, '{DefaultOf("n1")}', holds no data.", error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(DefaultOf("n1")));
    }

    [Fact]
    public void It_is_reported_with_the_other_invalid_settings() => Assert.Equal(
        ["Failover:DataDirectory", "Failover:PolicyTimeout"],
        Errors([.. Voter, ("PolicyTimeout", "00:00:00")]).Select(error => error.Split(' ')[0]));

    [Fact]
    public void An_empty_default_directory_is_not_enough()
    {
        Directory.CreateDirectory(DefaultOf("n1"));

        Assert.StartsWith(Error, Assert.Single(Errors(Voter)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_voter_keeps_a_default_directory_that_holds_its_data()
    {
        Store(DefaultOf("n1"), "n1");

        Assert.Equal(DefaultOf("n1"), Accept(Voter).DataDirectory);
    }

    /// <summary>Opening the directory reports the damage. A new directory would hide it.</summary>
    [Fact]
    public void A_voter_keeps_a_default_directory_whose_record_is_lost()
    {
        Store(DefaultOf("n1"), "n1");
        File.Delete(new DirectoryFiles(DefaultOf("n1")).Record);

        Assert.Equal(DefaultOf("n1"), Accept(Voter).DataDirectory);
    }

    [Theory]
    [InlineData("local", true)]
    [InlineData("n1", true)]
    [InlineData("n2", false)]
    public void The_directory_of_a_run_without_settings_is_named_unless_another_voter_has_taken_it(string owner, bool isNamed)
    {
        Store(DefaultOf("local"), owner);

        var error = Assert.Single(Errors(Voter));

        Assert.Equal(isNamed, error.Contains($"'{DefaultOf("local")}' holds the terms", StringComparison.Ordinal));
        Assert.Equal(isNamed, error.Contains("name that path in DataDirectory on one machine", StringComparison.Ordinal));
        Assert.Equal(!isNamed, error.Contains(DefaultOf("n1"), StringComparison.Ordinal));
    }

    [Fact]
    public void The_error_about_missing_voters_names_the_directory_of_a_run_without_settings()
    {
        Assert.DoesNotContain("holds the terms", Assert.Single(Errors()), StringComparison.Ordinal);

        Store(DefaultOf("local"), "local");

        Assert.Contains($"'{DefaultOf("local")}' holds the terms", Assert.Single(Errors()), StringComparison.Ordinal);
    }

    /// <summary>The directory of the right name may hold data, which a new directory would leave behind.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("n9")]
    public void A_wrong_name_is_reported_alone(string member) => Assert.StartsWith(
        "Failover:Member = ", Assert.Single(Errors(("Member", member), ("Members:n1", "n1.example:7101"))), StringComparison.Ordinal);

    [Fact]
    public void Voters_on_loopback_and_members_that_join_need_no_setting()
    {
        Assert.Equal(DefaultOf("n1"), Accept(("Member", "n1"), ("Members", "n1=localhost:7101,n2=[::1]:7102")).DataDirectory);
        Assert.False(Accept(("Member", "web"), ("Join", "n1.example:7101"), ("ListenAddress", "*:7101")).CanVote);
    }

    [Fact]
    public void The_only_voter_needs_no_setting_in_development_or_as_a_witness()
    {
        Assert.Equal(DefaultOf("n1"), Accept([.. OnlyVoter, ("Witness", "true")]).DataDirectory);

        _environment = Environments.Development;

        Assert.Equal(DefaultOf("n1"), Accept(OnlyVoter).DataDirectory);
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("local")]
    public void The_only_voter_needs_no_setting_if_it_has_data_or_takes_over_a_run_without_settings(string stored)
    {
        Store(DefaultOf(stored), stored);

        Assert.Equal(DefaultOf("n1"), Accept(OnlyVoter).DataDirectory);
    }

    [Fact]
    public void The_only_voter_needs_the_setting_if_another_voter_has_taken_over_that_run()
    {
        Store(DefaultOf("local"), "n2");

        Assert.StartsWith(Error, Assert.Single(Errors(OnlyVoter)), StringComparison.Ordinal);
    }

    /// <summary>The directory is not moved onto other files, so the voter would start again at term 1.</summary>
    [Fact]
    public void The_only_voter_needs_the_setting_if_a_stray_file_prevents_the_takeover()
    {
        Store(DefaultOf("local"), "local");
        Directory.CreateDirectory(DefaultOf("n1"));
        File.WriteAllText(Path.Combine(DefaultOf("n1"), "notes.txt"), "");

        Assert.Contains($"'{DefaultOf("local")}' holds the terms", Assert.Single(Errors(OnlyVoter)), StringComparison.Ordinal);
    }

    private string DefaultOf(string member) =>
        new ClusterSettings(new FailoverOptions { Member = member }, _application).DataDirectory;

    private void Store(string directory, string member)
    {
        var settings = new ClusterSettings(new FailoverOptions { Member = member, DataDirectory = directory }, _application);
        DataDirectory.Open(settings.ToConsensusSettings(settings.InitialVoters)).Dispose();
    }

    private IEnumerable<string> Errors(params (string Key, string? Value)[] settings) =>
        Assert.Throws<OptionsValidationException>(() => Accept(settings)).Failures;

    private ClusterSettings Accept(params (string Key, string? Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { ApplicationName = _application, EnvironmentName = _environment });
        builder.Configuration.Sources.Add(OptionsTester.Source([.. settings, ("TrustNetwork", "true")]));
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"));
        using var host = builder.Build();
        return host.Services.GetRequiredService<ClusterSettings>();
    }
}
