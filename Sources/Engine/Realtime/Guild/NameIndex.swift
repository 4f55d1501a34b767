import FluxCore
import Foundation

/// Finds a guild's members by the beginning of their nick, global name or username, whatever the case. A value without I/O.
///
/// Results go by id, so each block holds a range of ids, and sorts their names. A search takes a binary search in each block, and stops
/// when it has enough. A change costs one block.
///
/// A name takes 24 bytes.
struct NameIndex {
    /// How many members a block begins with. It has at most three names of each, and is split when it has four times as many.
    static let blockSize = 1_024

    private struct Entry: Comparable {
        let key: SearchKey
        let userID: UserID

        static func < (one: Entry, other: Entry) -> Bool {
            (one.key.high, one.key.low, one.userID) < (other.key.high, other.key.low, other.userID)
        }
    }

    private struct Block {
        /// It holds the ids from this one to the next block's.
        let start: UserID
        var entries: [Entry]
    }

    private var blocks = [Block(start: UserID(0), entries: [])]

    /// - Parameter ids: in growing order.
    init(of ids: [UserID] = [], in members: [UserID: MemberEntry] = [:]) {
        for first in stride(from: 0, to: ids.count, by: Self.blockSize) {
            let entries = ids[first...].prefix(Self.blockSize).flatMap { Self.entries(of: members[$0]) }.sorted()
            if first == 0 {
                blocks[0].entries = entries
            } else {
                blocks.append(Block(start: ids[first], entries: entries))
            }
        }
    }

    /// Follows a member who has come, changed or left.
    mutating func replace(_ old: MemberEntry?, with new: MemberEntry?) {
        // Equal strings may have different keys, because Foundation and Swift disagree about a few normal forms.
        guard old?.names.map({ Array($0.utf8) }) != new?.names.map({ Array($0.utf8) }),
            let userID = (old ?? new)?.member.userID
        else { return }
        let index = blocks.partitionPoint { $0.start > userID } - 1
        for entry in Self.entries(of: old) {
            blocks[index].entries.remove(at: blocks[index].entries.partitionPoint { $0 >= entry })
        }
        for entry in Self.entries(of: new) {
            blocks[index].entries.insert(entry, at: blocks[index].entries.partitionPoint { $0 >= entry })
        }
        if blocks[index].entries.isEmpty, index > 0 {
            blocks.remove(at: index)
        } else if blocks[index].entries.count > 4 * Self.blockSize {
            split(index)
        }
    }

    /// The first members with a name that begins with `query`, by growing id.
    func search(_ query: String, limit: Int, in members: [UserID: MemberEntry]) -> [UserID] {
        let (prefix, lowercased) = (SearchKey(query), query.lowercased())
        let last = prefix.lastContinuation
        var found: [UserID] = []
        for block in blocks where found.count < limit {
            let rest = block.entries[block.entries.partitionPoint { $0.key >= prefix }...]
            for id in rest.prefix(while: { $0.key <= last }).map(\.userID).sorted() where id != found.last {
                if !prefix.isFull
                    || members[id]?.names.contains(where: { $0.lowercased().hasPrefix(lowercased) }) == true
                {
                    found.append(id)
                }
                if found.count == limit { break }
            }
        }
        return found
    }

    private static func entries(of member: MemberEntry?) -> [Entry] {
        guard let member else { return [] }
        var entries: [Entry] = []
        entries.reserveCapacity(3)
        for name in member.names {
            let entry = Entry(key: SearchKey(name), userID: member.member.userID)
            if !entries.contains(entry) { entries.append(entry) }
        }
        return entries
    }

    private mutating func split(_ index: Int) {
        let entries = blocks[index].entries
        let middle = entries.map(\.userID).sorted()[entries.count / 2]
        blocks[index].entries = entries.filter { $0.userID < middle }
        blocks.insert(Block(start: middle, entries: entries.filter { $0.userID >= middle }), at: index + 1)
    }
}

/// The first 16 bytes of a lowercased name. Unless a key is full, it begins another exactly if its name begins the other's.
private struct SearchKey: Comparable {
    private static let capacity = 16

    /// Big-endian, and filled up with zeros.
    private(set) var high: UInt64 = 0
    private(set) var low: UInt64 = 0

    init(_ name: String) {
        // CR and LF are the only ASCII scalars that join into one character.
        guard name.utf8.contains(where: { $0 >= 0x80 || $0 == UInt8(ascii: "\r") }) else {
            let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
            for (index, byte) in name.utf8.prefix(Self.capacity).enumerated() {
                set(capitals.contains(byte) ? byte | 0x20 : byte, at: index)
            }
            return
        }
        var bytes: [UInt8] = []
        // Strings compare by whole characters, in any normal form. Bytes that UTF-8 lacks enclose a character of several scalars.
        for character in name.lowercased().precomposedStringWithCanonicalMapping.prefix(Self.capacity) {
            if character.unicodeScalars.count == 1 {
                bytes += character.utf8
            } else {
                bytes += [0xF8] + character.utf8 + [0xF9]
            }
        }
        for (index, byte) in bytes.prefix(Self.capacity).enumerated() { set(byte, at: index) }
    }

    /// Whether the name may go on.
    var isFull: Bool { low & 0xFF != 0 }

    /// The greatest key that begins with this one.
    var lastContinuation: SearchKey {
        func filled(_ word: UInt64) -> UInt64 { word | ~(.max << (word.trailingZeroBitCount & ~7)) }
        var last = self
        (last.high, last.low) = (filled(high), filled(low))
        return last
    }

    static func < (one: SearchKey, other: SearchKey) -> Bool { (one.high, one.low) < (other.high, other.low) }

    /// Adds one to the byte, which keeps a NUL apart from the filling.
    private mutating func set(_ byte: UInt8, at index: Int) {
        let bits = UInt64(byte + 1) << (56 - index % 8 * 8)
        if index < 8 { high |= bits } else { low |= bits }
    }
}

extension MemberEntry {
    fileprivate var names: [String] { [member.nick, user.globalName, user.username].compactMap(\.self) }
}
