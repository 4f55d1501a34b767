import FluxCore

/// The channels and threads that somebody may read. Archived threads are too many to name, so their parents stand for them.
public struct ReadableChannels: Sendable {
    public var ids: [ChannelID]
    /// Their public threads are included, and the private ones that `reader` reads as a member or as staff.
    public var parents: [ChannelID] = []
    /// Those of `parents` whose private threads are all included.
    public var moderated: [ChannelID] = []
    public var reader: UserID?

    /// Exactly these.
    public init(_ ids: [ChannelID] = []) { self.ids = ids }

    /// Adds those of a member's visible channels whose history they may read, with their threads.
    public mutating func add(_ visible: [ChannelID: Permissions], of member: UserID) {
        reader = member
        for (id, held) in visible where held.contains(.readMessageHistory) {
            ids.append(id)
            parents.append(id)
            if held.contains(.manageThreads) { moderated.append(id) }
        }
    }

    /// The same as the condition `has`.
    package func contains(_ channel: SearchChannels.Entry) -> Bool {
        if ids.contains(channel.id) { return true }
        guard let parent = channel.parent, parents.contains(parent) else { return false }
        return channel.isOpen || moderated.contains(parent)
    }

    /// Those of `wanted` that are included, and the threads of those that are also in `kept`.
    /// - Parameter threads: the parents of the threads in `ids`, at least where they are in `kept`.
    package func narrowed(
        to wanted: [SearchChannels.Entry], withThreadsOf kept: Set<ChannelID>, knowing threads: [ChannelID: ChannelID]
    ) -> ReadableChannels {
        let named = Set(wanted.filter(contains).map(\.id))
        var narrowed = ReadableChannels(Array(named.union(ids.filter { threads[$0].map(kept.contains) == true })))
        narrowed.parents = parents.filter(kept.contains)
        narrowed.moderated = moderated.filter(kept.contains)
        narrowed.reader = reader
        return narrowed
    }

    /// A query that uses the conditions below has these as $1 to $4.
    var parameters: [SQLValue] { [.ids(ids), .ids(parents), .ids(moderated), .id(reader)] }
    static let types: [SQLType] = [.int8Array, .int8Array, .int8Array, .int8]

    /// Whether `channels thread` is included through its parent.
    static let hasThread = """
        thread.kind IN (10, 11, 12) AND thread.parent_id = ANY ($2) AND thread.deleted_at IS NULL
            AND (thread.kind <> 12 OR thread.parent_id = ANY ($3) OR reads_private_thread(thread.id, $4))
        """

    static func has(_ id: String) -> String {
        "(\(id) = ANY ($1) OR $2 <> '{}' AND EXISTS (SELECT FROM channels thread WHERE thread.id = \(id) AND \(hasThread)))"
    }
}
