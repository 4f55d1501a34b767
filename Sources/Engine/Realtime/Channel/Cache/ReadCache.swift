import FluxCore
import FluxStore

/// A channel's recent events and newest messages, encoded as readers get them. It answers only with what is final (I5), and forgets
/// whatever shows a message as soon as a change of that message is.
///
/// A value without I/O. It stays empty until somebody reads. What is missing is loaded as a `Fill`, and merged twice: into a copy from
/// the fill's start, which answers those who waited, and into the channel's cache, which leaves out what has changed meanwhile.
///
/// An import clears the channel's cache, and a changed account clears all caches. Readers who have no reaction on the
/// newest page share its bytes (`CachedPage`), of which other nodes keep copies (`PageCopies`). A poll, an automatic
/// copy, or a message with over 1,000 reactions costs each reader a query.
package struct ReadCache: Sendable {
    /// How many seqs it reaches back.
    package static let window: SequenceNumber = 500
    /// The bytes of live events that it takes between two fills.
    static let liveBytes = 16 << 10
    private static let changeLimit = 1_024
    /// In how many forms the newest page is kept whole.
    private static let pageForms = 4

    /// A guild member as encoded now; nil for anybody else.
    package typealias Members = (UserID) -> [UInt8]?

    /// What was loaded for the cache at one of its versions.
    package struct Fill: Sendable {
        package var version: UInt64
        package var events: [CachedEvent] = []
        package var messages: [CachedMessage] = []
        /// The ids of the newest page, newest first, and how many were asked for.
        package var newest: (ids: [MessageID], limit: Int)?

        package init(for cache: ReadCache) { version = cache.version }
    }

    /// The last final seq.
    package private(set) var head: SequenceNumber
    /// Grows whenever a read may get another answer.
    package private(set) var version: UInt64 = 0 { didSet { pages = [] } }
    private var pages: [CachedPage] = []
    private var events: [SequenceNumber: CachedEvent] = [:]
    private var messages: [MessageID: CachedMessage] = [:]
    private var newest: (ids: [MessageID], limit: Int)?
    private var liveRoom = 0
    /// The version at which each message last changed. It is complete from `oldestFill` on; nil: no fill has begun.
    private var changes: [MessageID: UInt64] = [:]
    private var oldestFill: UInt64?

    init(head: SequenceNumber) { self.head = head }

    /// The most memory that it takes before its next fill, roughly.
    var bytes: Int {
        events.values.reduce(liveRoom) { $0 + $1.bytes } + messages.values.reduce(0) { $0 + $1.bytes }
            + pages.reduce(0) { $0 + $1.bytes }
    }

    // MARK: Reading

    /// The seqs that a catch-up needs: the client's last one, to compare its epoch, and all later ones. Nil outside the window.
    package func sequences(after sequence: SequenceNumber) -> Range<SequenceNumber>? {
        (max(0, head - Self.window)...head).contains(sequence) ? max(1, sequence)..<head + 1 : nil
    }

    package func event(_ sequence: SequenceNumber, _ members: Members) -> CachedEvent? {
        guard sequence <= head, let event = events[sequence] else { return nil }
        return event.member.map { members($0.id) == $0.body } == false ? nil : event
    }

    /// The entries after one that a client saw. Nil if one is missing, if they exceed a page's bytes, or if the client has to roll back.
    package func events(
        after sequence: SequenceNumber, seenIn epoch: Epoch, limit: Int, _ members: Members
    ) -> [CachedEvent]? {
        guard let wanted = sequences(after: sequence) else { return nil }
        if sequence > 0 {
            guard let seen = events[sequence], seen.kind != nil, seen.epoch <= epoch else { return nil }
        }
        var (page, bytes) = ([CachedEvent](), 0)
        page.reserveCapacity(wanted.count)
        for next in (sequence + 1..<wanted.upperBound).prefix(max(1, limit)) {
            guard let event = event(next, members), bytes <= Messages.pageBytes else { return nil }
            bytes += event.body.count
            page.append(event)
        }
        // A client goes on from the last event that it was given, so a page of nothing but voids would hold it for ever.
        return page.isEmpty || bytes > 0 ? page : nil
    }

    package func message(_ id: MessageID) -> CachedMessage? { messages[id] }

    /// The newest page, newest first; nil if a part of it is missing.
    package func newest(_ limit: Int) -> [CachedMessage]? {
        guard let newest, limit <= newest.limit else { return nil }
        let page = newest.ids.prefix(limit).compactMap { messages[$0] }
        return page.count == min(limit, newest.ids.count) ? page : nil
    }

    func page(_ form: CachedPage.Form) -> CachedPage? { pages.first { $0.form == form } }

    /// The version of the kept page that has exactly these bytes.
    func version(of body: [UInt8]) -> UInt64? { pages.first { $0.reply.body == body }?.version }

    // MARK: Filling

    /// Keeps a page that was made from `newest`, until the version changes.
    mutating func keep(_ page: CachedPage) { pages = [page] + pages.prefix(Self.pageForms - 1) }

    /// Returns the copy for a fill that begins now.
    package mutating func beginFill() -> ReadCache {
        oldestFill = oldestFill ?? version
        return self
    }

    package mutating func merge(_ fill: Fill) {
        guard let oldestFill, fill.version >= oldestFill else { return }
        func isCurrent(_ shown: CachedTexts) -> Bool { !shown.contains { changes[$0] ?? 0 > fill.version } }
        for event in fill.events where isCurrent(event.shown) { events[event.seq] = event }
        for message in fill.messages where isCurrent(message.shown) { messages[message.id] = message }
        if fill.version == version, let page = fill.newest { newest = page }
        // Both are trimmed in batches.
        if events.count > Self.window + 100 { events = events.filter { $0.key >= head - Self.window } }
        if messages.count > 2 * Messages.pageLimit {
            for id in messages.keys.sorted().dropLast(Messages.pageLimit) { messages[id] = nil }
        }
        liveRoom = Self.liveBytes
    }

    // MARK: Changes

    /// Keeps an event as it was published. It must show no message's text.
    mutating func published(_ event: CachedEvent) {
        guard event.bytes <= liveRoom else { return }
        liveRoom -= event.bytes
        events[event.seq] = event
    }

    /// A change has its outcome, and all up to `head` have theirs.
    mutating func settled(_ sequence: SequenceNumber, isDurable: Bool, head: SequenceNumber) {
        if !isDurable { events[sequence] = nil }
        (self.head, newest) = (head, nil)
        version += 1
    }

    /// Forgets everything that shows these messages.
    mutating func forget(_ ids: Set<MessageID>) {
        guard !ids.isEmpty else { return }
        for id in ids { forgetReactions(of: id) }
        for event in events.values.filter({ $0.shown.contains(where: ids.contains) }) { events[event.seq] = nil }
        for reply in messages.values.filter({ $0.shown.contains(where: ids.contains) }) { messages[reply.id] = nil }
    }

    mutating func forgetReactions(of id: MessageID) {
        version += 1
        guard oldestFill != nil else { return }
        if changes.count >= Self.changeLimit { (changes, oldestFill) = ([:], version) }
        changes[id] = version
        messages[id] = nil
    }

    /// Forgets everything, also what is being loaded.
    mutating func clear() {
        let next = version + 1
        self = ReadCache(head: head)
        version = next
    }
}
