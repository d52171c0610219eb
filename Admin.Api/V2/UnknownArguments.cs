using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

internal static class UnknownArguments
{
    /// <summary>Answers an argument that the handler doesn't bind with 400. A client would take a whole list for a filtered one.</summary>
    internal static RouteHandlerBuilder RefuseUnknownArguments(this RouteHandlerBuilder route) =>
        route.AddEndpointFilterFactory(
            (handler, next) =>
            {
                string[] known =
                [
                    .. handler
                        .MethodInfo.GetParameters()
                        .Where(parameter => IsArgument(parameter.ParameterType))
                        .Select(parameter => parameter.Name!),
                ];
                var error = known is [] ? "This request takes no arguments." : $"The argument is unknown. Use {string.Join(", ", known)}.";
                return context =>
                    context.HttpContext.Request.Query.Keys.Except(known, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } unknown
                        ? ValueTask.FromResult<object?>(RequestProblems.FromField(unknown, error))
                        : next(context);
            }
        );

    private static bool IsArgument(Type type) =>
        type == typeof(string) || type.IsArray || (type.IsValueType && type != typeof(CancellationToken));
}
