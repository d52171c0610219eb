using Admin.Data.Pictures;

namespace Admin.Api.Pictures;

internal sealed class PictureAccess(PublicPictures pictures) : IPictureAccess
{
    public async ValueTask<bool?> IsPublicAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await pictures.ContainsAsync(name, cancellationToken);
        }
        catch (Exception exception) when (DatabaseFailure.IsUnavailable(exception))
        {
            return null;
        }
    }
}
