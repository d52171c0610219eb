using Admin.Data.Seeding;

namespace Admin.Application.Shop;

public sealed class SampleOperations(SampleRemoval removal)
{
    /// <summary>Removes the sample data that is unchanged, and returns it.</summary>
    public Task<UnchangedSamples> RemoveAsync(Actor actor, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteProducts);
        actor.Require(Permissions.DeleteUsers);
        return removal.RemoveAsync(actor.Name, actor.Address, cancellationToken);
    }
}
