namespace ProductPlatform.Operations;

/// <summary>A command can't do its work. The message says what to do, and is shown without a stack trace.</summary>
public class OperationException(string message, Exception? cause = null) : Exception(message, cause);
