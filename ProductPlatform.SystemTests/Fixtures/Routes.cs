using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace ProductPlatform.SystemTests.Fixtures;

internal static class Routes
{
    /// <summary>Returns a path of the endpoint, with <paramref name="value"/> for each of its parameters.</summary>
    internal static string GetAddress(RouteEndpoint endpoint, int value) =>
        "/"
        + string.Join(
            '/',
            endpoint.RoutePattern.PathSegments.Select(segment => string.Concat(segment.Parts.Select(part => Write(part, value))))
        );

    private static string Write(RoutePatternPart part, int value) =>
        part switch
        {
            RoutePatternLiteralPart literal => literal.Content,
            RoutePatternSeparatorPart separator => separator.Content,
            _ => $"{value}",
        };
}
