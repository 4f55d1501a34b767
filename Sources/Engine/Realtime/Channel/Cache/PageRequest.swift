import FluxCluster
import FluxCommands

/// A read of the newest page, from a node that may hold a copy of it.
struct PageRequest: WireCodable {
    let command: ChannelCommand
    /// The version of that copy; 0 if there is none.
    let held: UInt64

    init(_ command: ChannelCommand, held: UInt64) { (self.command, self.held) = (command, held) }

    func encode(to writer: inout WireWriter) {
        writer.unsigned(held)
        writer.record { command.encode(to: &$0) }
    }

    init(from reader: inout WireReader) throws(WireError) {
        held = try reader.unsigned()
        command = try reader.record { fields throws(WireError) in try ChannelCommand(from: &fields) }
    }
}

/// The answer to a `PageRequest` of a reader who may have the page.
struct PageReply: WireCodable, Equatable {
    /// 0 if the page is this reader's alone, and must not be kept.
    let version: UInt64
    /// Nil if it is the page that the caller holds.
    let reply: CommandReply?

    init(version: UInt64, _ reply: CommandReply?) { (self.version, self.reply) = (version, reply) }

    func encode(to writer: inout WireWriter) {
        writer.unsigned(version)
        writer.optional(reply)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(version: try reader.unsigned(), try reader.optional())
    }
}
