namespace ProductPlatform.Database.Changes;

/// <summary>The two parts of the version of the products.</summary>
/// <param name="Changes">The number of transactions that have changed products.</param>
/// <param name="Migrations">A number that increases with each <c>migrate</c>, and when history expires.</param>
internal readonly record struct DataVersion(long Changes, long Migrations)
{
    /// <summary>A larger step means other data, such as the backup of another installation.</summary>
    private const int MaxStep = 10_000_000;

    internal long Total => Changes + Migrations;

    /// <summary>False after a restore, or a failover that has lost changes.</summary>
    internal bool Continues(DataVersion old) => Changes - old.Changes is >= 0 and <= MaxStep && Migrations >= old.Migrations;
}
