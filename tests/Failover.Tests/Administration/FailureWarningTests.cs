using Failover.Shared;

namespace Failover.Tests.Administration;

/// <summary>The warnings of the status and the dashboard about failing work.</summary>
public sealed class FailureWarningTests
{
    private readonly ServiceAlertScene _scene = new();

    [Theory]
    [InlineData(VacancyCause.ServiceFailed, 15)]
    [InlineData(VacancyCause.ServiceFailed, 600)]
    [InlineData(VacancyCause.CrashConfirmed, 15)]
    [InlineData(VacancyCause.LeaseExpired, 7)]
    public void The_warning_has_the_time_of_the_last_failure_and_lasts_as_long_as_the_notification(VacancyCause cause, int seconds)
    {
        _scene.RunTerms(seconds, Enumerable.Repeat(cause, 6));
        var time = _scene.TimeText;
        _scene.Lead(1);
        for (var second = 0; second < 3_600 && _scene.Sent.Count == 1; second++)
        {
            Assert.Contains(time, Assert.Single(FailingWorkText.Warnings(_scene.Status)), StringComparison.Ordinal);
            _scene.Pass(1);
        }

        Assert.Equal(2, _scene.Sent.Count);
        Assert.Empty(FailingWorkText.Warnings(_scene.Status));
    }

    [Fact]
    public void Losses_share_one_warning_within_the_limit()
    {
        _scene.Elections = ["a", "b", "c"];
        _scene.Fail(terms: 3);
        _scene.Elections = ["x", "y", "tenant~z"];
        _scene.Expire(terms: 6);

        Assert.Equal(
            ["3 elections", "The work of a", "The work of b", "The work of more elections"],
            FailingWorkText.Warnings(_scene.Status).Select(warning => warning.Split(" keep")[0]));
    }
}
