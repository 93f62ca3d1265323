using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

public sealed class FailureHistoryTests
{
    private readonly StateBuilder _builder = ThreeCandidates();

    [Theory]
    [InlineData(false, 0, 0)]
    [InlineData(true, 0, 0, 0)]
    [InlineData(true, 86_400, 299, 299)]
    [InlineData(false, 0, 301, 0)]
    [InlineData(false, 0, 0, 301)]
    public void Three_failures_open_an_incident_if_the_last_two_terms_were_short(bool opens, params int[] seconds)
    {
        Fail(seconds);
        Assert.Equal(opens, Read() is not null);
    }

    [Theory]
    [InlineData(299, true)]
    [InlineData(301, false)]
    public void A_term_that_ends_otherwise_is_skipped_only_if_it_is_short(int seconds, bool opens)
    {
        Fail(0, 0);
        _builder.RunTerm("b", seconds, VacancyCause.Goodbye);
        Assert.Null(Read());
        Fail(0);
        Assert.Equal(opens, Read() is not null);
    }

    [Theory]
    [InlineData(false, 86_400, 1, 1)]
    [InlineData(false, 86_400, 10, 9)]
    [InlineData(true, 86_400, 10, 10)]
    [InlineData(false, 100, 1, 1, 1, 1, 1)]
    [InlineData(true, 100, 1, 1, 18)]
    public void The_ends_of_the_failed_terms_must_span_twenty_seconds(bool opens, params int[] seconds)
    {
        FailWithoutPause(seconds);
        _builder.Now += TimeSpan.FromSeconds(40);

        Assert.Equal(opens, Read() is not null);
        Assert.Equal(opens, ReadSlowJob() is not null);
    }

    [Fact]
    public void Failures_that_fill_the_history_open_an_incident_however_quick_they_are()
    {
        _builder.RunTerm("b", 0, VacancyCause.HandedOver);
        FailWithoutPause(new int[ElectionState.HistoryLength - 1]);
        Assert.Null(Read());

        FailWithoutPause(0);
        Assert.NotNull(Read());
        _builder.RunTerm("b", 1, VacancyCause.Goodbye).Lead("c");
        Assert.NotNull(Read());
    }

    [Fact]
    public void Quick_failures_continue_an_open_incident()
    {
        Fail(240, 240, 240);
        FailWithoutPause(360, 0, 0);

        Assert.Equal(6, Read()!.LastFailure.Term);
        Assert.Equal(TimeSpan.FromMinutes(1), Read()!.TimeToLast);
    }

    [Fact]
    public void A_term_that_lasts_clears_the_failures_of_a_brief_outage()
    {
        FailWithoutPause(0, 0, 0);
        _builder.RunTerm("b", 60, VacancyCause.HandedOver);
        Fail(10);

        Assert.Null(Read());
    }

    [Theory]
    [InlineData(true, 300, 300, 300)]
    [InlineData(true, 5_399, 5_399, 5_399)]
    [InlineData(false, 5_400, 5_400, 5_400)]
    [InlineData(true, 900, 900, 1_000)]
    [InlineData(false, 900, 900, 1_001)]
    [InlineData(true, 1_100, 1_100, 1_000)]
    [InlineData(false, 1_100, 1_100, 999)]
    [InlineData(true, 86_400, 300, 302, 301)] // A job that breaks during a long term is reported at its fourth failure.
    [InlineData(true, 86_400, 3_600, 3_630, 3_610)]
    [InlineData(false, 36_000, 3_000, 4_200)] // Stray exceptions.
    [InlineData(false, 0, 0, 3_600)] // An exception an hour after an outage.
    [InlineData(false, 86_400, 3_600, 1, 1)] // An outage an hour after an exception.
    [InlineData(false, 86_400, 3_600, 20)]
    [InlineData(true, 3_600, 3_600, 20)]
    public void A_slow_failure_counts_if_the_preceding_failed_term_differs_by_at_most_a_tenth(bool opens, params int[] seconds)
    {
        FailWithoutPause(seconds);

        Assert.Equal(opens, ReadSlowJob() is not null);
        Assert.Null(Read());
    }

    [Fact]
    public void A_year_of_twelve_random_exceptions_a_day_opens_fewer_than_three_incidents_a_month()
    {
        var random = new Random(1);
        var meanInterval = TimeSpan.FromDays(1) / 12;
        var incidents = 0;
        FailureIncident? open = null;
        while (_builder.Now < At.AddYears(1))
        {
            // Independent exceptions have exponentially distributed intervals.
            _builder.Lead("a").Now += meanInterval * -Math.Log(1 - random.NextDouble());
            var before = ReadSlowJob(open);
            _builder.Apply(new Command.Vacate("e", _builder.Term(), VacancyCause.ServiceFailed, null, 0));
            open = ReadSlowJob(before);
            incidents += before is null && open is not null ? 1 : 0;
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{_builder.Term()} exceptions opened {incidents} incidents.");
        Assert.InRange(incidents, 1, (3 * 12) - 1);
    }

    [Theory]
    [InlineData(VacancyCause.CrashConfirmed)]
    [InlineData(VacancyCause.HandedOver)]
    public void A_long_term_that_ends_otherwise_starts_a_new_count_of_slow_failures(VacancyCause end)
    {
        Fail(600, 600);
        _builder.RunTerm("b", 600, end);
        Assert.Null(ReadSlowJob());
        Fail(600);
        Assert.Null(ReadSlowJob());
    }

    [Fact]
    public void A_slow_job_has_recovered_after_twice_its_time_to_failure()
    {
        Fail(5_000, 5_000, 5_000);
        _builder.Lead("b").Now += TimeSpan.FromSeconds(9_999);
        Assert.NotNull(ReadSlowJob());
        _builder.Now += TimeSpan.FromSeconds(1);
        Assert.Null(ReadSlowJob());
    }

    [Fact]
    public void Crashes_count_but_are_not_service_failures()
    {
        _builder.RunTerm("a", 1).RunTerm("b", 10, VacancyCause.CrashConfirmed).RunTerm("c", 10, VacancyCause.CrashConfirmed);
        Assert.Equal("a", Read()!.LastServiceFailure?.Member);
        _builder.RunTerm("a", 1, VacancyCause.CrashConfirmed);
        Assert.Null(Read()!.LastServiceFailure);
    }

    [Theory]
    [InlineData(0, 15, 60)]
    [InlineData(31, 0, 62)]
    [InlineData(15, 100, 200)]
    public void Only_a_term_that_lasts_ends_an_incident(int second, int third, int timeToLast)
    {
        Fail(250, second, third);
        _builder.Now += TimeSpan.FromDays(1);
        Assert.NotNull(Read());
        _builder.Lead("b").Now += TimeSpan.FromSeconds(timeToLast - 1);
        Assert.NotNull(Read());
        _builder.Now += TimeSpan.FromSeconds(1);
        Assert.Null(Read());

        _builder.Apply(new Command.Vacate("e", 4, VacancyCause.HandedOver, null, 0));
        Fail(0, 0);
        Assert.Null(Read());
        Fail(0);
        Assert.Equal(7, Read()!.LastFailure.Term);
    }

    [Theory]
    [InlineData(59, true)]
    [InlineData(60, false)]
    [InlineData(299, false)]
    public void A_crash_continues_an_incident_only_if_its_term_had_not_resolved_it(int seconds, bool isOpen)
    {
        Fail(12, 12, 12);
        _builder.RunTerm("b", seconds, VacancyCause.CrashConfirmed).Lead("c");

        Assert.Equal(isOpen, Read() is not null);
        Assert.Equal(isOpen, ReadSlowJob() is not null);
    }

    [Fact]
    public void One_service_failure_opens_an_incident_again_if_its_short_term_had_resolved_it()
    {
        Fail(12, 12, 12);
        _builder.Lead("b").Now += TimeSpan.FromSeconds(70);
        Assert.Null(Read());

        _builder.Apply(new Command.Vacate("e", 4, VacancyCause.ServiceFailed, null, 0));
        Assert.Equal(4, Read()?.LastFailure.Term);
        Assert.Equal(4, ReadSlowJob()?.LastFailure.Term);
    }

    [Fact]
    public void Three_crashes_after_a_resolved_incident_open_one_without_the_old_error()
    {
        Fail(12, 12, 12);
        _builder.RunTerm("b", 70, VacancyCause.CrashConfirmed).RunTerm("c", 15, VacancyCause.CrashConfirmed);
        Assert.Null(Read());

        _builder.RunTerm("a", 15, VacancyCause.CrashConfirmed);
        Assert.Null(Assert.IsType<FailureIncident>(Read()).LastServiceFailure);
    }

    [Theory]
    [InlineData(0, VacancyCause.ServiceFailed)]
    [InlineData(100, VacancyCause.CrashConfirmed)]
    [InlineData(360, VacancyCause.ServiceFailed)]
    [InlineData(10, VacancyCause.LeaseExpired)]
    public void An_incident_stays_open_after_its_start_has_left_the_history(int seconds, VacancyCause end)
    {
        Fail(240, 240, 240);
        var incident = Read();
        for (var term = 0; term < 3 * ElectionState.HistoryLength; term++)
        {
            _builder.RunTerm("a", seconds, end);
            incident = Read(incident);
            Assert.NotNull(incident);
        }

        Fail(600);
        Assert.Null(Read(incident));
    }

    [Fact]
    public void A_new_reader_finds_an_old_incident()
    {
        Fail(new int[50]);
        Assert.Equal(50, Read()!.LastFailure.Term);
    }

    [Theory]
    [InlineData(199, true, "")]
    [InlineData(200, false, "b a")]
    [InlineData(550, false, "b")]
    [InlineData(600, false, "")]
    [InlineData(-86_400, false, "")]
    public void Members_count_as_failed_from_when_another_has_lasted_until_ten_minutes_after_their_failure(
        int seconds, bool isUnproven, string failed)
    {
        _builder.RunTerm("c", 0).RunTerm("a", 0).RunTerm("b", 100).Lead("c").Now += TimeSpan.FromSeconds(seconds);

        Assert.Equal(isUnproven, FailureHistory.IsUnproven(_builder.Election, _builder.Now));
        Assert.Equal(failed, ReadFailedMembers());
    }

    [Theory]
    [InlineData(VacancyCause.ServiceFailed, "a")]
    [InlineData(VacancyCause.CrashConfirmed, "")]
    public void A_service_failure_still_counts_against_its_member_after_the_election_has_moved(VacancyCause end, string failed)
    {
        _builder.RunTerm("a", 0, end).RunTerm("b", 60, VacancyCause.HandedOver).Lead("c");
        Assert.Equal(failed, ReadFailedMembers());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public void A_failure_after_a_handover_counts_at_once_but_not_after_the_work_has_failed_everywhere(int seconds)
    {
        _builder.RunTerm("a", 3_600, VacancyCause.HandedOver).RunTerm("b", seconds);
        Assert.Equal("b", ReadFailedMembers());

        _builder.RunTerm("c", seconds).RunTerm("a", seconds).RunTerm("b", seconds).Lead("c").Now += TimeSpan.FromSeconds(seconds);
        Assert.Equal("", ReadFailedMembers());
    }

    private string ReadFailedMembers() => string.Join(
        ' ',
        FailureHistory.FindRecentFailures(_builder.Election, _builder.Now)
            .Where(failure => failure.IsMembersFault)
            .Select(failure => failure.Session.Member));

    private FailureIncident? Read(FailureIncident? earlier = null) =>
        FailureHistory.FindIncident(_builder.Election, _builder.Now, FailureHistory.ShortTerm, earlier);

    private FailureIncident? ReadSlowJob(FailureIncident? earlier = null) =>
        FailureHistory.FindIncident(_builder.Election, _builder.Now, FailureHistory.SlowJobTerm, earlier);

    /// <summary>Each term begins when the previous one fails, as with many replicas or without a quarantine.</summary>
    private void FailWithoutPause(params int[] seconds) => Array.ForEach(seconds, duration => _builder.RunTerm("a", duration));

    private void Fail(params int[] seconds)
    {
        foreach (var duration in seconds)
        {
            _builder.RunTerm("a", duration).Now += TimeSpan.FromSeconds(30);
        }
    }
}
