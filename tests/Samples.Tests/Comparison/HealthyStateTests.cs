using System.Text.Json;
using Comparison.Columns;

namespace Samples.Tests.Comparison;

/// <summary>Deriving a cluster's health from its members' responses.</summary>
public sealed class HealthyStateTests
{
    private const string Whole = """{ "hasSession": true, "coordinator": "n2", "elections": [{ "term": 3, "leader": { "member": "n1" } }] }""";

    [Fact]
    public void All_members_have_a_session_and_agree() =>
        Assert.Equal(new HealthyState("n1", 3, "n2"), Of(Whole, Whole, Whole));

    [Fact]
    public void A_member_that_does_not_respond() => Assert.Null(Of(Whole, Whole));

    [Theory]
    [InlineData("""{ "hasSession": false, "coordinator": "n2", "elections": [{ "term": 3, "leader": { "member": "n1" } }] }""")]
    [InlineData("""{ "hasSession": true, "elections": [{ "term": 3, "leader": { "member": "n1" } }] }""")]
    [InlineData("""{ "hasSession": true, "coordinator": "n3", "elections": [{ "term": 3, "leader": { "member": "n1" } }] }""")]
    [InlineData("""{ "hasSession": true, "coordinator": "n2", "elections": [{ "term": 2, "leader": { "member": "n1" } }] }""")]
    [InlineData("""{ "hasSession": true, "coordinator": "n2", "elections": [{ "term": 3 }] }""")]
    [InlineData("""{ "hasSession": true, "coordinator": "n2", "elections": [] }""")]
    public void A_member_without_a_session_or_with_another_view(string answer) => Assert.Null(Of(Whole, Whole, answer));

    [Fact]
    public void A_leader_that_is_also_the_coordinator_is_healthy()
    {
        var answer = Whole.Replace("n2", "n1", StringComparison.Ordinal);

        Assert.Equal(new HealthyState("n1", 3, "n1"), Of(answer, answer, answer));
    }

    [Theory]
    [InlineData("", Whole, Whole, Whole)]
    [InlineData("2 of 3 members respond", Whole, Whole)]
    [InlineData("2 of 3 members have joined", Whole, Whole, """{ "hasSession": false, "elections": [] }""")]
    [InlineData("no leader has been elected yet", Whole, Whole, """{ "hasSession": true, "coordinator": "n2", "elections": [{ "term": 3 }] }""")]
    [InlineData("the members do not agree on the leader and the coordinator yet", Whole, Whole, """{ "hasSession": true, "coordinator": "n3", "elections": [{ "term": 3, "leader": { "member": "n1" } }] }""")]
    public void The_problem_is_described(string lacks, params string[] answers) =>
        Assert.Equal(lacks, HealthyState.DescribeProblem(Parse(answers), members: 3));

    private static HealthyState? Of(params string[] answers) => HealthyState.Of(Parse(answers), members: 3);

    private static JsonElement[] Parse(string[] answers) => [.. answers.Select(answer => JsonSerializer.Deserialize<JsonElement>(answer))];
}
