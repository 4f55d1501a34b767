import FluxCore
import NIOCore

/// The answer to a `PagePath`.
enum Page: Sendable {
    /// - Parameter path: the canonical path, to which others are redirected; nil if any will do.
    case document(ByteBuffer, type: String, tag: String, path: String?)
    case files(ChannelID, [Attachment])
    case missing
}

/// Rendered pages, each valid until something that it shows has changed.
///
/// Readings of the change log are numbered. A page is outdated by a change of a later reading than the one before it was loaded.
struct PageCache {
    struct Entry: Sendable {
        var page: Page
        /// The guild, channels, posts and users that it shows, or would show.
        var subjects: [Snowflake]
        var reading: Int
        /// Of the channel that it grows with, at that reading.
        var newestMessage: MessageID
        var expiry: ContinuousClock.Instant
    }

    /// Beyond it everything is forgotten.
    private static let changeLimit = 50_000

    /// The number of the last reading.
    private(set) var reading = 0
    /// Pages from before this reading are outdated.
    private var oldestReading = 0
    private var changes: [Snowflake: Int] = [:]
    private var entries: GenerationCache<PagePath, Entry>

    /// It holds at most `bytes`, and drops the pages that were not asked for lately.
    init(bytes: Int = 64 << 20) {
        entries = GenerationCache(generationLimit: bytes / 2) { entry in
            let body = if case .document(let body, _, _, _) = entry.page { body.capacity } else { 0 }
            return body + entry.subjects.count * 8 + 2_048
        }
    }

    /// Takes in the next reading; nil outdates every page.
    mutating func note(changed subjects: [Snowflake]?) {
        reading += 1
        guard let subjects, changes.count + subjects.count <= Self.changeLimit else {
            (changes, oldestReading) = ([:], reading)
            return
        }
        for subject in subjects { changes[subject] = reading }
    }

    mutating func page(at path: PagePath, newestMessage: MessageID, now: ContinuousClock.Instant) -> Page? {
        guard let entry = entries.find(path), entry.reading >= oldestReading, entry.newestMessage >= newestMessage,
            now < entry.expiry, entry.subjects.allSatisfy({ changes[$0, default: 0] <= entry.reading })
        else { return nil }
        return entry.page
    }

    mutating func insert(_ entry: Entry, at path: PagePath) { entries.insert(entry, for: path) }
}
