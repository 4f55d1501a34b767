/// An actor's running loads, so that all who miss one key in its cache wait for the same task. Its callers bound their number.
package final class SharedLoads<Key: Hashable, Value: Sendable> {
    package private(set) var running: [Key: Task<Value, Never>] = [:]

    package init() {}

    /// The key's running task, or a new one that runs `load` on the caller's actor.
    package func task(
        for key: Key, on actor: isolated any Actor, load: nonisolated(nonsending) @escaping () async -> Value
    ) -> Task<Value, Never> {
        if let task = running[key] { return task }
        let task = Task {
            // A task inherits only an isolation that it captures.
            _ = actor
            defer { running[key] = nil }
            return await load()
        }
        running[key] = task
        return task
    }
}
