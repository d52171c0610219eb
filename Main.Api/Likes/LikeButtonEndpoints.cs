using Main.Api.Catalogue;
using Main.Api.Http;
using Main.Api.Languages;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Main.Api.Likes;

internal sealed record LikeAnswer(string Kind, string Text, int Likes, bool Liked);

/// <summary>Handles the like button. It returns JSON to the page's script, and redirects back if scripts are disabled.</summary>
internal static class LikeButtonEndpoints
{
    /// <summary>The query argument of a like that the browser repeats with its new cookie.</summary>
    private const string Repeated = "repeated";

    internal static void MapLikeButton(this IEndpointRouteBuilder app)
    {
        var product = app.MapGroup("/products/{id:int}").RequireRateLimiting(LikeLimits.Page).DisableValidation().ExcludeFromDescription();
        product.MapPost("/like", LikeAsync);
        product.MapPost("/unlike", UnlikeAsync);
        product.MapGetAndHead("/like", ShowProduct);
        product.MapGetAndHead("/unlike", ShowProduct);
    }

    private static RedirectHttpResult ShowProduct([FromRoute] int id) => TypedResults.Redirect($"/products/{id}");

    private static Task<IResult> LikeAsync([FromRoute] int id, LikeButtonFields? form, HttpContext context, VisitorLikes likes)
    {
        var withoutCookie = WithoutCookie.Count;
        if (form is { ChecksCookie: true } && BrowserRequests.WantsPage(context))
            withoutCookie = context.Request.Query.ContainsKey(Repeated) ? WithoutCookie.Refuse : WithoutCookie.IssueCookie;
        return RespondAsync(id, form, context, () => likes.LikeAsync(context, id, withoutCookie));
    }

    private static Task<IResult> UnlikeAsync([FromRoute] int id, LikeButtonFields? form, HttpContext context, VisitorLikes likes) =>
        RespondAsync(id, form, context, () => likes.UnlikeAsync(context, id));

    private static async Task<IResult> RespondAsync(int id, LikeButtonFields? form, HttpContext context, Func<Task<LikeResult>> change)
    {
        if (!SameOrigin.IsSender(context.Request))
            return TypedResults.StatusCode(StatusCodes.Status403Forbidden);
        if (form is null)
            return TypedResults.BadRequest();

        PageLanguage.Apply(context, context.RequestServices.GetRequiredService<CurrentShop>().LastKnown.Identity);
        HeartCookies.DiscardCopy(context);
        var (outcome, likes) = await change();
        if (outcome == LikeOutcome.CookieIssued)
            return TypedResults.LocalRedirect($"/products/{id}/like?{Repeated}", preserveMethod: true);

        // A message for the next page would need a cookie.
        if (outcome == LikeOutcome.CookieMissing && form.ChecksCookie && BrowserRequests.WantsPage(context))
            return TypedResults.LocalRedirect("/likes/cookies");

        if (BrowserRequests.WantsPage(context))
        {
            LikeMessage.Save(context.RequestServices.GetRequiredService<ITempDataDictionaryFactory>().GetTempData(context), id, outcome);
            return TypedResults.LocalRedirect(form.GetReturnUrl(id));
        }

        var message = LikeMessage.From(id, outcome);
        return TypedResults.Json(
            new LikeAnswer(message.Kind, message.Text, likes, Liked: outcome is LikeOutcome.Liked or LikeOutcome.AlreadyLiked),
            statusCode: outcome == LikeOutcome.TooManyNewVisitors ? StatusCodes.Status429TooManyRequests : StatusCodes.Status200OK
        );
    }
}
