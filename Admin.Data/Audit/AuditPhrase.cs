using System.Text;

namespace Admin.Data.Audit;

/// <summary>
/// A phrase of the audit log. Entries store its code and its arguments, so neither can change. The English text can, together with its
/// key in the dashboard's translations.
/// </summary>
public sealed class AuditPhrase
{
    private static readonly Dictionary<string, AuditPhrase> ByCode = new(StringComparer.Ordinal);

    // Subjects. Links and filters find entries by these English texts, so they can't change either.
    public static readonly AuditPhrase User = Define("user", "user {0}");
    public static readonly AuditPhrase UnknownUser = Define("unknown-user", "unknown user");
    public static readonly AuditPhrase Group = Define("group", "group {0}");
    public static readonly AuditPhrase Token = Define("token", "token {0}");
    public static readonly AuditPhrase Product = Define("product", "product {0}");
    public static readonly AuditPhrase Products = Define("products", "products");
    public static readonly AuditPhrase Changes = Define("changes", "changes");
    public static readonly AuditPhrase SampleUsers = Define("sample-users", "sample users");
    public static readonly AuditPhrase Insights = Define("insights", "insights");
    public static readonly AuditPhrase Shop = Define("shop", "shop");

    // Refused sign-ins
    public static readonly AuditPhrase TooManyFailures = Define("too-many-failures", "too many failures");
    public static readonly AuditPhrase NoSuchAccount = Define("no-such-account", "no such account");
    public static readonly AuditPhrase WrongPassword = Define("wrong-password", "wrong password");
    public static readonly AuditPhrase WrongCode = Define("wrong-code", "wrong code");
    public static readonly AuditPhrase NotActive = Define("not-active", "not active");
    public static readonly AuditPhrase NotStaff = Define("not-staff", "not staff");
    public static readonly AuditPhrase UsesProvider = Define("uses-provider", "signs in with a provider");
    public static readonly AuditPhrase NoEmail = Define("no-email", "no email address");
    public static readonly AuditPhrase TooManyLinks = Define("too-many-links", "too many links");
    public static readonly AuditPhrase ForgottenLinkRefused = Define("forgotten-link-refused", "no link for a forgotten password");
    public static readonly AuditPhrase ProviderPerson = Define("provider-person", "{0} of {1}");

    // Accounts
    public static readonly AuditPhrase ForgottenLinkCreated = Define("forgotten-link-created", "link for a forgotten password created");
    public static readonly AuditPhrase PasswordLinkCreated = Define("password-link-created", "link for a new password created");
    public static readonly AuditPhrase SignInLinkCreated = Define("sign-in-link-created", "sign-in link created");
    public static readonly AuditPhrase SignInUnlocked = Define("sign-in-unlocked", "sign-in unlocked");
    public static readonly AuditPhrase ByUser = Define("by-user", "by the user");
    public static readonly AuditPhrase BySetting = Define("by-setting", "by the setting admin-password");
    public static readonly AuditPhrase ByProvider = Define("by-provider", "by {0}");
    public static readonly AuditPhrase WithLink = Define("with-link", "with a link");
    public static readonly AuditPhrase WithProvider = Define("with-provider", "with {0}");
    public static readonly AuditPhrase Connected = Define("connected", "connected with {0} of {1}");
    public static readonly AuditPhrase Disconnected = Define("disconnected", "disconnected from {0} of {1}");
    public static readonly AuditPhrase SessionsEnded = Define("sessions-ended", "{0} ended");
    public static readonly AuditPhrase Was = Define("was", "was {0}");
    public static readonly AuditPhrase Language = Define("language", "language");
    public static readonly AuditPhrase TimeZone = Define("time-zone", "time zone");
    public static readonly AuditPhrase BrowserDefault = Define("browser-default", "as the browser has it");
    public static readonly AuditPhrase ShopDefault = Define("shop-default", "as the shop has it");

    // Second factors
    public static readonly AuditPhrase SecondFactorAdded = Define("second-factor-added", "two-factor authentication turned on");
    public static readonly AuditPhrase SecondFactorReplaced = Define("second-factor-replaced", "authenticator app replaced");
    public static readonly AuditPhrase SecondFactorRemoved = Define("second-factor-removed", "two-factor authentication turned off");
    public static readonly AuditPhrase RecoveryCodesRenewed = Define("recovery-codes-renewed", "recovery codes renewed");
    public static readonly AuditPhrase WithAppCode = Define("with-app-code", "with a code from the app");
    public static readonly AuditPhrase WithRecoveryCode = Define("with-recovery-code", "with a recovery code");

    // Rights
    public static readonly AuditPhrase AsRole = Define("as-role", "as {0}");
    public static readonly AuditPhrase Groups = Define("groups", "groups {0}");
    public static readonly AuditPhrase Members = Define("members", "{0} users");
    public static readonly AuditPhrase Superuser = Define("superuser", "superuser");
    public static readonly AuditPhrase NowActive = Define("now-active", "now active");
    public static readonly AuditPhrase NowStaff = Define("now-staff", "now staff");
    public static readonly AuditPhrase NowSuperuser = Define("now-superuser", "now superuser");
    public static readonly AuditPhrase NoLongerActive = Define("no-longer-active", "no longer active");
    public static readonly AuditPhrase NoLongerStaff = Define("no-longer-staff", "no longer staff");
    public static readonly AuditPhrase NoLongerSuperuser = Define("no-longer-superuser", "no longer superuser");

    // Settings of the shop
    public static readonly AuditPhrase NotSet = Define("not-set", "not set");
    public static readonly AuditPhrase On = Define("on", "turned on");
    public static readonly AuditPhrase Off = Define("off", "turned off");
    public static readonly AuditPhrase Square = Define("square", "Square");
    public static readonly AuditPhrase Portrait = Define("portrait", "Portrait");
    public static readonly AuditPhrase Landscape = Define("landscape", "Landscape");

    // Text pages and categories
    public static readonly AuditPhrase PageAdded = Define("page-added", "page {0} added");
    public static readonly AuditPhrase PageChanged = Define("page-changed", "page {0} changed");
    public static readonly AuditPhrase PageDeleted = Define("page-deleted", "page {0} deleted");
    public static readonly AuditPhrase PageRestored = Define("page-restored", "page {0} restored");
    public static readonly AuditPhrase NowFooterOnly = Define("now-footer-only", "now only in the footer");
    public static readonly AuditPhrase NowInHeader = Define("now-in-header", "now also in the header");
    public static readonly AuditPhrase Moved = Define("moved", "{0} moved");
    public static readonly AuditPhrase CategoriesSorted = Define("categories-sorted", "categories sorted by name");

    // Attributes
    public static readonly AuditPhrase Attribute = Define("attribute", "attribute {0}");
    public static readonly AuditPhrase AttributeFilter = Define("attribute-filter", "filter by {0}");
    public static readonly AuditPhrase Automatic = Define("automatic", "Automatic");

    // Webhooks
    public static readonly AuditPhrase WebhookAdded = Define("webhook-added", "webhook {0} added");
    public static readonly AuditPhrase WebhookChanged = Define("webhook-changed", "webhook {0} changed");
    public static readonly AuditPhrase WebhookDeleted = Define("webhook-deleted", "webhook {0} deleted");
    public static readonly AuditPhrase WebhookPaused = Define("webhook-paused", "webhook {0} paused");
    public static readonly AuditPhrase WebhookResumed = Define("webhook-resumed", "webhook {0} resumed");
    public static readonly AuditPhrase WebhookSkipped = Define("webhook-skipped", "event {1} of webhook {0} skipped");
    public static readonly AuditPhrase WebhookDropped = Define("webhook-dropped", "waiting events of webhook {0} dropped: {1}");
    public static readonly AuditPhrase WebhookSecretReplaced = Define("webhook-secret-replaced", "secret of webhook {0} replaced");
    public static readonly AuditPhrase SendingAllowed = Define("sending-allowed", "sending turned on after a restore");

    // Dead letters
    public static readonly AuditPhrase OneMessage = Define("one-message", "1 message");
    public static readonly AuditPhrase Messages = Define("messages", "{0} messages");
    public static readonly AuditPhrase Selected = Define("selected", "{0} selected");
    public static readonly AuditPhrase Everything = Define("everything", "all");
    public static readonly AuditPhrase EverythingWith = Define("everything-with", "all with '{0}'");

    // Imports and commands
    public static readonly AuditPhrase Started = Define("started", "started");
    public static readonly AuditPhrase NoOutcome = Define("no-outcome", "without an outcome yet");
    public static readonly AuditPhrase Unfinished = Define("unfinished", "did not finish; what it had done by then stays done");
    public static readonly AuditPhrase Added = Define("added", "{0} added");
    public static readonly AuditPhrase Changed = Define("changed", "{0} changed");
    public static readonly AuditPhrase OneDeleted = Define("one-deleted", "1 deleted");
    public static readonly AuditPhrase Deleted = Define("deleted", "{0} deleted");
    public static readonly AuditPhrase LeftOut = Define("left-out", "{0} with errors left out");
    public static readonly AuditPhrase AddedFromPhotos = Define("added-from-photos", "{0} added from photos");
    public static readonly AuditPhrase Problems = Define("problems", "{0} problems");
    public static readonly AuditPhrase CountsCorrected = Define("counts-corrected", "{0} of {1} counts corrected");
    public static readonly AuditPhrase Announced = Define("announced", "{0} products announced");
    public static readonly AuditPhrase AnnouncedAsDeleted = Define("announced-as-deleted", "{0} announced as deleted");
    public static readonly AuditPhrase ProductsDeleted = Define("products-deleted", "{0} products deleted");
    public static readonly AuditPhrase SamplesAdded = Define("samples-added", "{0} products and {1} users added");

    // Phrases without words
    public static readonly AuditPhrase Role = Define("role", "{0}");
    public static readonly AuditPhrase Permission = Define("permission", "{0}");
    public static readonly AuditPhrase Setting = Define("setting", "{0}");
    public static readonly AuditPhrase Replaced = Define("replaced", "{0} → {1}");
    public static readonly AuditPhrase Granted = Define("granted", "+{0}");
    public static readonly AuditPhrase Revoked = Define("revoked", "-{0}");
    public static readonly AuditPhrase Labeled = Define("labeled", "{0}: {1}");

    /// <summary>Has any number of arguments, which are separated by commas.</summary>
    internal static readonly AuditPhrase List = Define("list", "");

    private AuditPhrase(string code, string english)
    {
        Code = code;
        English = english;
        ArgumentCount = CompositeFormat.Parse(english).MinimumArgumentCount;
    }

    public static IReadOnlyCollection<AuditPhrase> All => ByCode.Values;

    public string Code { get; }
    public string English { get; }
    internal int ArgumentCount { get; }

    public AuditText With(params AuditText[] arguments) => new(this, arguments);

    internal static AuditPhrase? Find(string code) => ByCode.GetValueOrDefault(code);

    private static AuditPhrase Define(string code, string english)
    {
        var phrase = new AuditPhrase(code, english);
        ByCode.Add(code, phrase);
        return phrase;
    }
}
