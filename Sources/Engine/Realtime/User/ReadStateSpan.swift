import FluxCluster
import FluxCore

/// Where one channel's entry stands in the `read_state` of READY. The session replaces those of guilds, which only an owner of wire
/// version 15 writes.
struct ReadStateSpan: Equatable {
    /// The bytes before the first entry.
    static let prefix = Array(#"{"entries":["#.utf8)

    var channelID: ChannelID
    /// Nil of a direct conversation.
    var guildID: GuildID?
    /// Bytes of the entry, without a comma.
    var length: Int
    /// As in `StoredReadState`.
    var hasDeletedTail = false
}

extension ReadStateSpan: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.value(channelID)
            fields.optional(guildID)
            fields.signed(length)
            fields.bool(hasDeletedTail)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            ReadStateSpan(
                channelID: try fields.value(), guildID: try fields.optional(), length: try fields.signed(),
                hasDeletedTail: try fields.bool())
        }
    }
}

extension [ReadStateSpan] {
    /// A section with some of its entries, and further ones behind them. A section that is not as these say is returned as it is: it
    /// may be from a node of an earlier build.
    func select(from section: [UInt8], where isShown: (ReadStateSpan) -> Bool, adding more: [[UInt8]]) -> [UInt8] {
        var entries: [[UInt8]] = []
        var end = ReadStateSpan.prefix.count
        for (index, span) in enumerated() {
            let start = end + (index == 0 ? 0 : 1)
            guard span.length >= 0, span.length <= section.count - start else { return section }
            end = start + span.length
            if isShown(span) { entries.append([UInt8](section[start..<end])) }
        }
        guard end < section.count, section[end] == UInt8(ascii: "]") else { return section }
        // `joined` would copy byte by byte.
        var writer = JSONWriter(capacity: more.reduce(section.count) { $0 + $1.count + 1 })
        for entry in entries + more { writer.raw(entry) }
        return ReadStateSpan.prefix + writer.bytes + section[end...]
    }
}
