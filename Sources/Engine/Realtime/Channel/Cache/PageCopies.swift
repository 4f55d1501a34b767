import FluxCommands
import FluxCore

/// An edge's copies of the newest pages of other nodes' channels. A value without I/O; times are milliseconds.
///
/// A copy only saves sending the bytes: the owner decides each read, and says whether the copy is its answer. Copies are kept in two
/// generations. The older is dropped when the newer is full or has had its time, which bounds their size and age (I8).
struct PageCopies {
    static let bytes = 16 << 20
    /// A copy that no owner confirms is gone after this long, and with it whatever was deleted.
    static let lifetimeMilliseconds: UInt64 = 30_000

    struct Key: Hashable {
        let channel: ChannelID
        let form: CachedPage.Form
    }

    struct Copy {
        let version: UInt64
        let reply: CommandReply

        fileprivate var bytes: Int { reply.body.capacity + 128 }
    }

    private var newer: [Key: Copy] = [:]
    private var older: [Key: Copy] = [:]
    private var newerBytes = 0
    private var newerSince: UInt64 = 0

    subscript(key: Key) -> Copy? { newer[key] ?? older[key] }

    /// Keeps a page that its owner has just sent or confirmed.
    mutating func keep(_ copy: Copy, for key: Key, at now: UInt64) {
        guard newer[key]?.version != copy.version else { return }
        older[key] = nil
        newerBytes -= newer.removeValue(forKey: key)?.bytes ?? 0
        if newerBytes + copy.bytes > Self.bytes / 2 { beginGeneration(at: now) }
        newer[key] = copy
        newerBytes += copy.bytes
    }

    mutating func expire(at now: UInt64) {
        if now >= newerSince + Self.lifetimeMilliseconds / 2 { beginGeneration(at: now) }
    }

    private mutating func beginGeneration(at now: UInt64) {
        (older, newer, newerBytes, newerSince) = (newer, [:], 0, now)
    }
}
