using System.Security.Claims;
using Failover.AspNetCore.Access;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>How the audit trail records the authentication of a caller.</summary>
public sealed class CallerTests
{
    [Theory]
    [InlineData(OperatorNote.Application)]
    [InlineData("development")]
    public void An_authentication_scheme_cannot_pass_for_a_reserved_method(string scheme) =>
        Assert.Equal($"http-{scheme}", MethodOf(scheme));

    [Fact]
    public void A_long_name_of_a_scheme_is_shortened() => Assert.Equal(new string('s', 100), MethodOf(new string('s', 101)));

    private static string MethodOf(string scheme) =>
        Caller.Of(new DefaultHttpContext { User = new ClaimsPrincipal(new ClaimsIdentity(scheme)) }, actorClaim: null).Method;
}
