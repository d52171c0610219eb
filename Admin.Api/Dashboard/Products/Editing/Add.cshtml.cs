using Admin.Application.Products;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Editing;

[Authorize(Policy = Permissions.AddProducts)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class AddModel(
    AdminDbContext db,
    ProductOperations products,
    PictureUploads pictures,
    ShopStore identity,
    UsedAttributes attributes
) : PageModel
{
    [BindProperty(Name = "")]
    public ProductForm Form { get; set; } = new();

    /// <param name="from">The ID of a product whose content fills the form, except for its SKU, place, sale and availability.</param>
    public async Task OnGetAsync(int? from, CancellationToken cancellationToken)
    {
        if (!User.Can(Permissions.ViewProducts))
            return;
        if (await db.Products.AsNoTracking().SingleOrDefaultAsync(product => product.Id == from, cancellationToken) is not { } original)
            return;

        Form.Fill(original.Content.Duplicate());
        Form.Visible = !original.IsHidden;
    }

    /// <summary>Shows another page of the existing pictures, with the values that the user has typed.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostPicturesAsync()
    {
        Form.ReadTexts(Request.Form, ProductContent.Empty);
        await pictures.TakePictureAsync(this, Form);
        Form.ShowsPictures = true;
        return Page();
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        Form.ReadTexts(Request.Form, ProductContent.Empty);
        await pictures.TakePictureAsync(this, Form);
        var patch = Form.Check(
            ModelState,
            stored: null,
            await identity.ReadAsync(cancellationToken),
            await attributes.GetAsync(cancellationToken)
        );
        var likes = Form.CheckLikes(ModelState);
        if (!ModelState.IsValid)
            return Page();

        var product = await Form.TrySaveAsync(this, db, () =>
            products.CreateAsync(this.Actor, patch(ProductContent.Empty), likes, isHidden: Form.Visible == false, cancellationToken)
        );
        if (product is null)
            return Page();

        var address = Url.Page("/Products/Editing/Change", new { id = product.Id })!;
        this.MarkAsAdded(product.Title, address);
        TempData.Add(
            Flash.Done(T("The product {0} was added."), product.Title, address) with
            {
                AddUrl = Url.Page("/Products/Editing/Add"),
            }
        );
        Form.AddWarnings(this);
        return this.AfterSave(Form.Then, address, Url.Page("/Products/Index")!);
    }
}
