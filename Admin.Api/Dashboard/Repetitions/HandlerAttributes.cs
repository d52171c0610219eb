namespace Admin.Api.Dashboard.Repetitions;

/// <summary>Marks a POST handler that runs for each request, because a repetition does no harm.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class SafeToRepeatAttribute : Attribute;

/// <summary>
/// Marks a POST handler whose effect a transaction can't hold: it sends a mail, moves messages of the broker, or counts an attempt to enter
/// a password. It runs at most once. If its process ends, a repetition says that the result is unknown.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class WithoutTransactionAttribute : Attribute;
