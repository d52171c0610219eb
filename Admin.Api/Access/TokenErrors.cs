namespace Admin.Api.Access;

/// <summary>Creates the errors about tokens, and sets their <c>WWW-Authenticate</c> header (RFC 6750).</summary>
internal static class TokenErrors
{
    internal static ApiError Missing(HttpContext context)
    {
        context.Response.Headers.WWWAuthenticate = TokenHandler.Bearer;
        var reason = AnonymousAccess.From(context.RequestServices).Explain(context);
        return new ApiError(StatusCodes.Status401Unauthorized, $"Authentication credentials were not provided. {reason}".TrimEnd());
    }

    internal static ApiError Invalid(HttpContext context)
    {
        context.Response.Headers.WWWAuthenticate = $"{TokenHandler.Bearer} error=\"invalid_token\"";
        return new ApiError(StatusCodes.Status401Unauthorized, "Invalid token.");
    }

    internal static ApiError OutOfScope(HttpContext context, string scope)
    {
        context.Response.Headers.WWWAuthenticate = $"{TokenHandler.Bearer} error=\"insufficient_scope\", scope=\"{scope}\"";
        return new ApiError(StatusCodes.Status403Forbidden, "You do not have permission to perform this action.");
    }
}
