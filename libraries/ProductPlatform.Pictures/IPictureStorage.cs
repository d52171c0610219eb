namespace ProductPlatform.Pictures;

/// <summary>Stores the files of uploaded pictures. A file never changes, because its name is a hash of the picture.</summary>
/// <remarks>The registered storage reports each failure as a <see cref="PictureStorageException"/>.</remarks>
public interface IPictureStorage
{
    /// <summary>Returns a stream that supports seeking; null if the file doesn't exist.</summary>
    Task<Stream?> OpenAsync(string file, CancellationToken cancellationToken);

    Task SaveAsync(string file, byte[] content, CancellationToken cancellationToken);

    /// <summary>Deletes a file if it exists.</summary>
    Task DeleteAsync(string file, CancellationToken cancellationToken);
}

/// <summary>The storage has failed, and has logged why. There is no inner exception, because network errors count as database errors.</summary>
public sealed class PictureStorageException(string message, bool isFull) : Exception(message)
{
    /// <summary>Whether the disk or the quota has no room, so that another attempt doesn't help.</summary>
    public bool IsFull => isFull;
}
