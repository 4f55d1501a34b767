import FluxCore
import Hummingbird
import NIOCore

/// Sends JSON lines as the body of an answer, many in one piece.
public final class ProvisionWriter {
    private static let piece = 64 << 10

    private var writer: any ResponseBodyWriter
    private var buffer = ByteBuffer()

    init(_ writer: any ResponseBodyWriter) {
        self.writer = writer
    }

    /// One person.
    func person(
        id: UserID, username: String, accessToken: String, guildIDs: [GuildID], channelIDs: [ChannelID]
    ) async throws {
        try await append([
            "user_id": JSON(id), "username": .string(username), "access_token": .string(accessToken),
            "guild_ids": .array(guildIDs.map { JSON($0) }), "channel_ids": .array(channelIDs.map { JSON($0) }),
        ])
    }

    /// The last line of an answer that is not complete.
    func fail(_ message: String) async throws {
        try await append(["error": .string(message)])
    }

    /// Sends the rest.
    func finish() async throws {
        if buffer.readableBytes > 0 { try await writer.write(buffer) }
        try await writer.finish(nil)
    }

    private func append(_ line: JSON) async throws {
        buffer.writeBytes(line.encoded())
        buffer.writeInteger(UInt8(ascii: "\n"))
        guard buffer.readableBytes >= Self.piece else { return }
        try await writer.write(buffer)
        buffer.clear(minimumCapacity: Self.piece)
    }
}
