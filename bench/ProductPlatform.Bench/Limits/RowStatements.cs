using MySqlConnector;

namespace ProductPlatform.Bench.Limits;

/// <summary>Prepared INSERT statements of a transaction.</summary>
/// <param name="commands">The statements. The ID that the first one generates is a parameter of the others.</param>
internal sealed class RowStatements(MySqlConnection connection, params MySqlCommand[] commands) : IAsyncDisposable
{
    /// <summary>Creates the values of a transaction.</summary>
    public required Func<RowValues> Values { get; init; }

    internal async Task PrepareAsync()
    {
        foreach (var command in commands)
        {
            foreach (var (name, value) in Values().ToParameters(0))
            {
                if (command.CommandText.Contains(name, StringComparison.Ordinal))
                    command.Parameters.AddWithValue(name, value);
            }

            await command.PrepareAsync();
        }
    }

    internal async Task WriteAsync()
    {
        await using var transaction = await connection.BeginTransactionAsync();
        var values = Values();
        foreach (var command in commands)
        {
            foreach (var (name, value) in values.ToParameters(commands[0].LastInsertedId))
            {
                if (command.Parameters.Contains(name))
                    command.Parameters[name].Value = value;
            }

            command.Transaction = transaction;
            await command.ExecuteNonQueryAsync();
        }

        await transaction.CommitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var command in commands)
            await command.DisposeAsync();
    }
}

/// <summary>The values of an operation.</summary>
internal sealed record RowValues(Guid Message, int User, int Product)
{
    /// <summary>An odd number. Its multiples are scattered like random numbers, and the first 2³¹ of them are different.</summary>
    private const uint Scatter = 2654435769;

    private static uint _count = (uint)Random.Shared.Next();

    internal static RowValues Create(int products) =>
        new(Guid.CreateVersion7(), (int)(Interlocked.Increment(ref _count) * Scatter & int.MaxValue), Random.Shared.Next(1, products + 1));

    /// <param name="id">The generated ID of the first row.</param>
    internal (string Name, object Value)[] ToParameters(long id) =>
        [
            ("@message", Message),
            ("@user", User),
            ("@product", Product),
            ("@id", id),
            ("@body", $$"""{"id":{{id}},"title":"A new product","image":"/pictures/mug.svg","likes":0}"""),
        ];
}
