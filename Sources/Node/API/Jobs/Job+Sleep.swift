import FluxCore
import FluxStore

/// Jobs that sleep while they have no work. Their interval remains as the shortest pause between two runs, and a failed run is
/// retried after it.
extension Job {
    enum Trigger: Sendable {
        case change(DatabaseChanges, nextDue: @Sendable () async throws -> Timestamp?)
        case condition(@Sendable () -> Bool)
    }

    /// The same job, which runs again when the database has changed since its last run began.
    /// A run that finds nothing to do must not write, or it wakes every job.
    /// - Parameter nextDue: when the job has work even though nothing changes, or nil for never. A past time means at once.
    ///   It is asked only before a sleep, so a busy server does not pay for it.
    /// - Parameter routineToo: whether plain messages, reactions, read marks or their indexing may give it work.
    package func onChange(
        in database: Database, routineToo: Bool = false,
        orAt nextDue: @escaping @Sendable () async throws -> Timestamp? = { nil }
    ) -> Job {
        var job = self
        job.trigger = .change(routineToo ? database.changes : database.changes.withoutRoutine, nextDue: nextDue)
        return job
    }

    package func onChange(in database: Database, orAt nextDue: NextDue, _ values: SQLValue...) -> Job {
        onChange(in: database) { try await nextDue.read(values, in: database) }
    }

    /// For work that waits for the purge cutoff. While that lags, a row that is overdue is looked at once a minute.
    package func onChange(in database: Database, orAtCutoff nextDue: NextDue, _ values: SQLValue...) -> Job {
        onChange(in: database) {
            let (due, now) = (try await nextDue.read(values, in: database), Timestamp.now())
            guard let due, due < now, database.purgeCutoff < now.adding(seconds: -60) else { return due }
            return now.adding(seconds: 60)
        }
    }

    /// The same job, which runs again when a condition in memory holds. That is tested once a second, and must not block.
    package func when(_ hasWork: @escaping @Sendable () -> Bool) -> Job {
        var job = self
        job.trigger = .condition(hasWork)
        return job
    }
}
