using Admin.Data.Products;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Fixtures.Products;

internal static class DraftImports
{
    /// <summary>Imports products without a file.</summary>
    internal static Task<ImportResult?> ImportAsync(
        this ProductImporter importer,
        IReadOnlyList<ImportedProduct> drafts,
        string actor,
        CancellationToken cancellationToken,
        Action<ImportResult>? record = null
    ) =>
        importer.ImportAsync(
            new ImportJob(actor, _ => Task.FromResult<IReadOnlyList<ImportedProduct>?>(drafts)) { Record = record },
            cancellationToken
        );
}
