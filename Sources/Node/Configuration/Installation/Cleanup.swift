/// Runs `work`, and then `cleanup` whatever became of it. A `defer` cannot await.
package func withCleanup<Value>(_ work: () async throws -> Value, cleanup: () async throws -> Void) async throws
    -> Value
{
    let result: Result<Value, any Error>
    do { result = .success(try await work()) } catch { result = .failure(error) }
    try await cleanup()
    return try result.get()
}
