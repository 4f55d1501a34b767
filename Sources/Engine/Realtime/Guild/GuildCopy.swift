import FluxCore

/// A copy of a guild for work that may go through all members. That runs on another thread, so that it does not hold the loop.
///
/// `@unchecked Sendable` is sound because one task owns it, and that task waits while the other thread has it.
final class GuildCopy: @unchecked Sendable {
    var state: GuildState

    init(of home: GuildHome) throws(APIError) {
        guard let original = home.state else { throw .unknownGuild }
        state = original
        // No plan reads it, and the loop would have to copy it for its next change.
        state.memberOrder = nil
    }

    func run<Value: Sendable>(_ work: @escaping @Sendable (inout GuildState) throws -> Value) async throws -> Value {
        try await Task.detached { try work(&self.state) }.value
    }

    func plan<Value: Sendable>(
        _ request: GuildRequest, isolation: isolated (any Actor)? = #isolation,
        _ work: @escaping @Sendable (inout GuildState, GuildRequest) throws -> Value
    ) async throws -> Value {
        // Only the waiting task has the request's lookups, and the rest of it is values and functions that any thread may call.
        nonisolated(unsafe) let request = request
        return try await run { try work(&$0, request) }
    }

    /// Frees its members on another thread. Nothing may use it afterwards.
    func discard() {
        Task.detached { self.state = self.state.reduced(to: []) }
    }
}
