using System.Reflection;
using System.Text.Json.Nodes;
using Admin.Api.Dashboard.Audit;
using Admin.Api.Dashboard.Products;
using Admin.Api.Dashboard.Repetitions;
using Admin.Api.Dashboard.Settings;
using Admin.Api.Dashboard.Shared;
using Admin.Api.Dashboard.Shop;
using Admin.Api.Dashboard.Users;
using Main.Api.Likes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Primitives;
using ProductPlatform.Catalogue;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Reads the routes of a running API with their arguments.</summary>
internal static class RouteNames
{
    internal static async Task<IEnumerable<string>> ReadAsync<TApi>(string service, WebApplicationFactory<TApi> app)
        where TApi : class
    {
        using var http = app.CreateClient();
        var description = JsonNode.Parse(await http.GetStringAsync("/openapi/v1.json"))!;
        var described =
            from path in description["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            from parameter in operation.Value!["parameters"]?.AsArray() ?? []
            where $"{parameter!["in"]}" != "path"
            select $"route {service} {path.Key} {operation.Key.ToUpperInvariant()} {parameter!["name"]}";
        var mapped =
            from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null
            from use in endpoint.Metadata.GetMetadata<CompiledPageActionDescriptor>() is { } page ? ReadPage(page) : ReadHandler(endpoint)
            select $"route {service} /{endpoint.RoutePattern.RawText!.Trim('/').ToLowerInvariant()} {use}".TrimEnd();
        return [.. described, .. mapped];
    }

    /// <summary>The lists of the dashboard read their arguments themselves, so the routes don't declare them.</summary>
    internal static IEnumerable<string> ReadFilters()
    {
        var context = new DefaultHttpContext();
        List<string> names = [];
        var products = new ProductFilter(context, new ObservedQuery(name => names.Add($"products {name}")));
        var users = new UserFilter(context, new ObservedQuery(name => names.Add($"users {name}")));
        var changes = new ChangeFilter(context, new ObservedQuery(name => names.Add($"changes {name}")), ChangeKind.All);
        names.AddRange(products.SortColumns.Select(column => $"products sort={column}"));
        names.AddRange(ProductFilter.LikeRanges.Select(range => $"products likes={range.Value}"));
        names.AddRange(ProductFilter.Ages.Select(age => $"products updated={age.Value}"));
        names.AddRange(ProductFilter.States.Select(state => $"products state={state}"));
        names.AddRange(users.SortColumns.Select(column => $"users sort={column}"));
        names.AddRange(UserFilter.Kinds.Select(kind => $"users kind={kind.Value}"));
        names.AddRange(changes.Visible.SelectMany(kind => new[] { $"changes kind={kind.Value}", $"changes kind={kind.Area}" }));
        return names.Select(name => $"filter {name}");
    }

    /// <summary>The form of the settings and the buttons that move an item also read their arguments themselves.</summary>
    internal static IEnumerable<string> ReadFields()
    {
        var fields = PictureFields.All.SelectMany(picture => new[] { picture.Rule.Name, picture.File, picture.Remove }).ToList();
        new ShopForm(new ObservedForm(name => fields.Add(name.Split('[')[0])), new()).ApplyTo(ShopIdentity.Default);
        var names = fields.ConvertAll(field => $"/admin/shop POST {field.ToLowerInvariant()}");
        names.Add($"/admin/products/add POST {ActionId.Field}");

        var request = new DefaultHttpContext().Request;
        request.Query = new ObservedQuery(name => names.Add($"/admin/products/featured GET {name}"));
        _ = new Moving(Id: null!, "", 0, 1).HasFocus(request, up: true);
        return names.Distinct().Select(name => $"route admin-api {name}");
    }

    private static IEnumerable<string> ReadPage(CompiledPageActionDescriptor page) =>
        from handler in page.HandlerMethods
        let method = handler.HttpMethod.ToUpperInvariant()
        // The framework also lists the filter method OnPageHandlerExecuting.
        where method != "PAGE"
        let properties = page.BoundProperties.Where(property => method != "GET" || IsBoundForGet(property.BindingInfo?.RequestPredicate))
        from argument in handler
            .Parameters.Concat(properties)
            .Where(parameter => parameter.ParameterType != typeof(CancellationToken))
            .SelectMany(ReadNames)
            .Append("")
        select $"{method}{(handler.Name is null ? "" : $" handler={handler.Name}")} {argument.ToLowerInvariant()}";

    /// <summary>The properties of a form that is bound without a prefix are arguments of their own.</summary>
    private static IEnumerable<string> ReadNames(ParameterDescriptor parameter) =>
        parameter.BindingInfo?.BinderModelName is ""
            ? parameter.ParameterType.GetProperties().Where(property => property.CanWrite).Select(property => property.Name)
            : [parameter.BindingInfo?.BinderModelName ?? parameter.Name];

    private static bool IsBoundForGet(Func<ActionContext, bool>? isBound) =>
        isBound is null || isBound(new ActionContext { HttpContext = new DefaultHttpContext { Request = { Method = "GET" } } });

    private static IEnumerable<string> ReadHandler(Endpoint endpoint)
    {
        var arguments = (endpoint.Metadata.GetMetadata<MethodInfo>()?.GetParameters() ?? []).SelectMany(ReadArguments);
        return from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["*"]
            from argument in arguments.Append("")
            select $"{method} {argument}";
    }

    private static IEnumerable<string?> ReadArguments(ParameterInfo parameter)
    {
        if (parameter.ParameterType == typeof(LikeButtonFields))
            return typeof(LikeButtonFields).GetProperties().Select(field => field.Name.ToLowerInvariant());

        return parameter
            .GetCustomAttributes()
            .Where(source => source is FromQueryAttribute or FromRouteAttribute)
            .Cast<IModelNameProvider>()
            .Select(source => source.Name ?? parameter.Name);
    }

    /// <summary>A form with an empty footer link that reports the fields that are read from it.</summary>
    private sealed class ObservedForm(Action<string> onRead) : FormCollection(new() { ["links[0].text"] = "" }), IFormCollection
    {
        StringValues IFormCollection.this[string key]
        {
            get
            {
                onRead(key);
                return StringValues.Empty;
            }
        }
    }

    /// <summary>An empty query that reports the arguments that are read from it.</summary>
    private sealed class ObservedQuery(Action<string> onRead) : QueryCollection, IQueryCollection
    {
        StringValues IQueryCollection.this[string key]
        {
            get
            {
                onRead(key);
                return StringValues.Empty;
            }
        }
    }
}
