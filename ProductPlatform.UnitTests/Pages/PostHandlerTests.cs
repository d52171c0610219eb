using System.Reflection;
using Admin.Api;
using Admin.Api.Dashboard.Repetitions;
using Admin.Application.DeadLetters;
using Admin.Application.SignIn;
using Admin.Data.Products;
using Microsoft.AspNetCore.Mvc.RazorPages;

namespace ProductPlatform.UnitTests.Pages;

/// <summary>Lists the POST handlers of the dashboard. <see cref="OnceFilter"/> runs each one once, unless it is named here with a reason.</summary>
public sealed class PostHandlerTests
{
    private static readonly List<MethodInfo> Handlers =
    [
        .. from type in typeof(AdminApiMarker).Assembly.GetTypes()
        where type.IsSubclassOf(typeof(PageModel)) && !type.IsAbstract
        from method in type.GetMethods()
        where method.Name.StartsWith("OnPost", StringComparison.Ordinal)
        select method,
    ];

    [Fact]
    public void Only_handlers_that_are_safe_to_repeat_run_for_each_request() =>
        AssertMarked<SafeToRepeatAttribute>(
            // They only show a page or a file.
            "Products.Editing.AddModel.OnPostPicturesAsync",
            "Products.Editing.ChangeModel.OnPostPicturesAsync",
            "Products.Importing.ImportModel.OnPostColumnsAsync",
            "Products.Importing.ImportModel.OnPostLeftAsync",
            "Products.Importing.ImportModel.OnPostWrongAsync",
            "Sharing.SendModel.OnPostAsync",
            // A picture is named after its content.
            "Products.Uploading.PhotosModel.OnPostUploadAsync",
            // They store the pieces and photos of a ZIP, which nothing uses before the confirmation.
            "Archives.ImportModel.OnPostAsync",
            "Archives.ImportModel.OnPostPieceAsync",
            "Archives.ImportModel.OnPostUnpackAsync",
            // They set or remove cookies, which a stored result doesn't have. Codes and links work once.
            "PreferencesModel.OnPost",
            "SecondFactor.CodeModel.OnPostAsync",
            "SignIn.LoginModel.OnPostAsync",
            "SignIn.LogoutModel.OnPostAsync",
            "SignIn.WelcomeModel.OnPostAsync",
            // They have no signed-in user. The links of an account are limited, and a subscription ends once.
            "SignIn.ForgottenModel.OnPost",
            "WeeklyMail.UnsubscribeModel.OnPostAsync"
        );

    [Fact]
    public void Only_effects_that_a_transaction_cannot_hold_run_without_one() =>
        AssertMarked<WithoutTransactionAttribute>(
            // They move messages of the broker.
            "DeadLetters.DiscardSelectedModel.OnPostAsync",
            "DeadLetters.IndexModel.OnPostReplayAsync",
            // They send a mail.
            "Users.LinkModel.OnPostSendAsync",
            "WeeklyMail.IndexModel.OnPostSendAsync",
            // They commit an attempt before they check a password or a code.
            "SecondFactor.RecoveryCodesModel.OnPostAsync",
            "SecondFactor.ResetModel.OnPostAsync",
            "SecondFactor.SetupModel.OnPostAsync",
            "SecondFactor.TurnOffModel.OnPostAsync",
            "SignIn.PasswordModel.OnPostAsync"
        );

    [Fact]
    public void No_handler_in_a_transaction_has_a_service_that_commits_on_its_own()
    {
        var inTransaction = Handlers.FindAll(handler =>
            !handler.IsDefined(typeof(SafeToRepeatAttribute)) && !handler.IsDefined(typeof(WithoutTransactionAttribute))
        );
        Type[] committing = [typeof(ProductCreator), typeof(SignInOperations), typeof(CredentialOperations), typeof(DeadLetterOperations)];

        Assert.Contains("Products.Bulk.ChangeSelectedModel.OnPostAsync", inTransaction.Select(GetName));
        Assert.DoesNotContain(inTransaction, handler =>
            handler
                .ReflectedType!.GetConstructors()
                .SelectMany(constructor => constructor.GetParameters())
                .Any(parameter => committing.Contains(parameter.ParameterType))
        );
    }

    private static void AssertMarked<TAttribute>(params string[] expected) =>
        Assert.Equal(
            expected.Order(StringComparer.Ordinal),
            Handlers.Where(handler => handler.IsDefined(typeof(TAttribute))).Select(GetName).Order(StringComparer.Ordinal)
        );

    private static string GetName(MethodInfo handler) =>
        $"{handler.ReflectedType!.FullName!["Admin.Api.Dashboard.".Length..]}.{handler.Name}";
}
