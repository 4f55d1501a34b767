import FluxCore

struct ValueKey: Hashable {
    /// What a row costs beyond its key and value.
    static let rowBytes = 64

    /// 0 for a value of the guild.
    let userID: UserID
    /// Bytes, because Swift takes texts for equal that Postgres tells apart.
    private let bytes: [UInt8]

    init(userID: UserID, name: String) { (self.userID, bytes) = (userID, Array(name.utf8)) }

    var name: String { String(decoding: bytes, as: UTF8.self) }

    /// What it counts towards the limit of storage.
    func size(with value: StoredValue) -> Int { value.isAbsent ? 0 : Self.rowBytes + bytes.count + value.bytes.count }
}

/// Encoded JSON. It is empty for null, which is never stored.
struct StoredValue: Equatable {
    let bytes: [UInt8]

    init(_ json: JSON) { bytes = json.isNull ? [] : json.encoded() }
    init(column: [UInt8]?) { bytes = column ?? [] }

    var isAbsent: Bool { bytes.isEmpty }
    var column: [UInt8]? { isAbsent ? nil : bytes }
    var json: JSON { (try? JSON.parse(bytes)) ?? .null }
}

struct TimerKey: Hashable {
    let name: String
    let key: String

    static func == (one: TimerKey, other: TimerKey) -> Bool {
        one.name.utf8.elementsEqual(other.name.utf8) && one.key.utf8.elementsEqual(other.key.utf8)
    }
}

struct PluginTimer: Equatable {
    var userID: UserID
    var due: Timestamp
    /// In seconds.
    var every: Int64?
    var data: StoredValue

    /// A repeating timer keeps its phase, and skips the runs that it has missed.
    func next(after now: Timestamp) -> PluginTimer? {
        guard let every, every > 0 else { return nil }
        var next = self
        let late = max(0, now.microseconds - due.microseconds) / 1_000_000
        next.due = due.adding(seconds: (late / every + 1) * every)
        return next
    }
}

/// Changes of what is stored for one plugin in one guild. Committing them twice only repeats lines of the log.
struct PluginChanges: Equatable {
    struct LogLine: Equatable {
        let text: String
        let isError: Bool
        var count = 1

        /// The long numbers in it, each of which may be a user's id.
        var ids: [UserID] { text.split { !$0.isNumber }.filter { $0.count >= 15 }.compactMap { UserID(cursor: $0) } }
    }

    var values: [ValueKey: StoredValue] = [:]
    /// Nil cancels one.
    var timers: [TimerKey: PluginTimer?] = [:]
    var handledJoins: [Int64] = []
    var handledMessages: [Int64] = []
    /// The `EnabledPlugin.configuration` for which CONFIGURE was handled.
    var configured: String?
    /// Pauses the plugin, unless somebody has changed it since this revision.
    var pausedAt: Int64?
    /// Lets the next owner start the plugin at once.
    var endsRun = false
    private(set) var log: [LogLine] = []

    var isEmpty: Bool { self == PluginChanges() }

    /// The users whom it may concern.
    var userIDs: Set<UserID> {
        Set(values.keys.map(\.userID)).union(timers.values.compactMap { $0?.userID }).union(log.flatMap(\.ids))
    }

    mutating func merge(_ later: PluginChanges) {
        values.merge(later.values) { $1 }
        timers.merge(later.timers) { $1 }
        handledJoins += later.handledJoins
        handledMessages += later.handledMessages
        configured = later.configured ?? configured
        pausedAt = later.pausedAt ?? pausedAt
        endsRun = endsRun || later.endsRun
        for line in later.log { append(line) }
    }

    /// Equal errors share a line. Each level keeps its newest lines, so that prints cannot push errors out.
    mutating func append(_ line: LogLine) {
        var line = line
        if line.isError, let same = log.firstIndex(where: { $0.isError && $0.text == line.text }) {
            line.count += log.remove(at: same).count
        }
        log.append(line)
        let level = log.indices.filter { log[$0].isError == line.isError }
        if level.count > PluginLimits.logLines { log.remove(at: level[0]) }
    }
}
