using Microsoft.AspNetCore.Http.Extensions;
using ProductPlatform.Web.Proxies;

namespace ProductPlatform.Web.Lists;

/// <summary>The page of a list that a client requests. Without <c>limit</c>, it is the complete list, which old clients expect.</summary>
public sealed record PageQuery(int? Limit, int After)
{
    private const int MaxLimit = 1000;

    /// <summary>Reads <c>?limit=</c> and <c>?after=</c>. For each invalid value, <paramref name="errors"/> contains a message.</summary>
    public static PageQuery Read(IQueryCollection query, out Dictionary<string, string[]> errors)
    {
        errors = [];
        return new PageQuery(ReadInteger(query, "limit", 1, MaxLimit, errors), ReadInteger(query, "after", 0, int.MaxValue, errors) ?? 0);
    }

    /// <summary>Removes the extra row that was read after the page, and adds a Link header to the next page.</summary>
    public void RemoveExtraRow<T>(HttpContext context, List<T> rows, Func<T, int> id)
    {
        if (rows.Count <= Limit || Limit is not { } limit)
            return;

        rows.RemoveRange(limit, rows.Count - limit);
        context.Response.Headers.Link = $"<{CreateNextUrl(context.Request, id(rows[^1]))}>; rel=\"next\"";
        // The link contains the host that the client sent. A shared cache must not return it to other clients.
        if (!context.HasPublicAddress())
            context.Response.Headers.CacheControl = CacheRules.PrivateRevalidated;
    }

    private static string CreateNextUrl(HttpRequest request, int after)
    {
        var query = QueryString.Create(
            request
                .Query.Where(pair => !string.Equals(pair.Key, "after", StringComparison.OrdinalIgnoreCase))
                .Append(new("after", $"{after}"))
        );
        return AbsoluteUrl.Create(request, UriHelper.BuildRelative(request.PathBase, request.Path, query));
    }

    private static int? ReadInteger(IQueryCollection query, string name, int min, int max, Dictionary<string, string[]> errors)
    {
        if (!query.TryGetValue(name, out var values))
            return null;

        // Int128 accepts very large integers, so that they get the error "too large" and not "not a number".
        if (!Int128.TryParse(values[^1], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value))
            errors[name] = ["A valid integer is required."];
        else if (value < min)
            errors[name] = [$"Ensure this value is greater than or equal to {min}."];
        else if (value > max)
            errors[name] = [$"Ensure this value is less than or equal to {max}."];
        else
            return (int)value;

        return null;
    }
}
