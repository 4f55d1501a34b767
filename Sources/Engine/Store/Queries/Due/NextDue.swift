import FluxCore

/// A query for the next time at which a job has work. A time that is too early only costs a needless run.
package struct NextDue: Sendable {
    private let query: PreparedQuery

    /// - Parameter times: queries of one timestamp each, which may be null. The earliest counts.
    package init(_ name: String, _ times: String..., types: [SQLType] = []) {
        let earliest = times.map { "(\($0))" }.joined(separator: ", ")
        query = PreparedQuery(
            "\(name).nextDue",
            "SELECT greatest(due, 'epoch') FROM (SELECT least(\(earliest)) AS due) t WHERE due < 'infinity'", types,
            repeatable: true)
    }

    /// Nil if nothing waits.
    package func read(_ values: [SQLValue] = [], in database: Database) async throws(StoreError) -> Timestamp? {
        try await database.run(Statement(query, values)).first?.timestamp(0)
    }
}

extension NextDue {
    package static let crossposts = NextDue("crossposts", "SELECT min(due) FROM crossposts")
    package static let remotes = NextDue("remotes", "SELECT min(due) FROM remotes")
    package static let remoteLogins = NextDue("remoteLogins", "SELECT min(due) FROM remote_logins")
    package static let uploads = NextDue("resumableUploads", "SELECT min(expires_at) FROM resumable_uploads")

    /// One that has just expired stays due for a while, so that a run follows its end.
    package static let nodeCertificates = NextDue(
        "nodeCertificates",
        "SELECT min(expires_at) FROM node_certificates WHERE expires_at > now() - interval '1 minute'")

    package static let pushes = NextDue(
        "pendingPushes", "SELECT now() FROM push_events LIMIT 1", "SELECT min(due) FROM push_fanouts",
        "SELECT min(due) FROM pending_pushes")

    package static let unansweredInteractions = NextDue(
        "interactions",
        "SELECT min(created_at) + interval '\(Interaction.answerSeconds) seconds' FROM interactions WHERE state < 2")

    /// Takes the node's number.
    package static let fileCopies = NextDue(
        "fileCopies", "SELECT min(due) FROM file_copies WHERE target = $1", types: [.int2])

    /// Takes the node's number. A deleted file is removed an hour before its row.
    package static let deletedFiles = NextDue(
        "files", "SELECT min(due) FROM files",
        "SELECT min(due) - interval '1 hour' FROM files WHERE removal = 2 AND $1 <> ALL (seen_to_by)", types: [.int2])

}
