using Microsoft.AspNetCore.Mvc.ApplicationParts;
using Microsoft.AspNetCore.Mvc.ViewComponents;

namespace Admin.Api.Dashboard.Layout;

/// <summary>Finds the view components of the dashboard. The framework finds only public ones.</summary>
internal sealed class InternalViewComponents : IApplicationFeatureProvider<ViewComponentFeature>
{
    public void PopulateFeature(IEnumerable<ApplicationPart> parts, ViewComponentFeature feature)
    {
        foreach (var type in GetType().Assembly.DefinedTypes.Where(type => type.IsSubclassOf(typeof(ViewComponent))))
            feature.ViewComponents.Add(type);
    }
}
