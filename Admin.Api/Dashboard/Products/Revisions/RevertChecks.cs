using Admin.Application.Products;
using Admin.Importing.Fields;

namespace Admin.Api.Dashboard.Products.Revisions;

internal static class RevertChecks
{
    /// <summary>A sold or reserved product is offered again, and a sale starts or ends, only if the user chooses that.</summary>
    internal static Check CreateCheck(this RevertPlan plan, ProductValue value)
    {
        var check = new Check("field", value.Label, Checked: true)
        {
            Id = "id_field_" + Uri.EscapeDataString(value.Field.Name),
            Value = value.Field.Name,
        };
        if (value == ProductValue.State && plan.OfferNote is not null)
            return check with { Checked = plan.Fields.Count == 1, Help = plan.OfferNote };

        return value == ProductValue.Prices ? check with { Checked = plan.SaleNote is null, Help = plan.SaleNote } : check;
    }
}
