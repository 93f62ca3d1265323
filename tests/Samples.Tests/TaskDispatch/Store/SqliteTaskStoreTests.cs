namespace Samples.Tests.TaskDispatch.Store;

public sealed class SqliteTaskStoreTests : TaskStoreTests
{
    protected override Task<ITestDatabase> CreateDatabaseAsync() => Task.FromResult<ITestDatabase>(new SqliteTestDatabase());
}
