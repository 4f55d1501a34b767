import FluxCore
import FluxStore

/// Reads the messages of a page of hits together, and keeps those that the caller may still read.
struct HitReader: Sendable {
    struct Hit {
        let message: Message
        /// The message object.
        let json: JSON
        let guild: GuildID?
        /// The thread that it is in, or that was started from it.
        let thread: Channel?
    }

    let services: Services
    let database: Database
    let render: SearchFeature.Render

    /// - Returns: the hits, and the guilds whose hits are left out because they did not answer.
    func read(_ places: [Mentions.Place], for reader: UserID) async throws -> (hits: [Hit], unavailable: [GuildID]) {
        let found = try await FoundMessages(at: places, for: reader, in: database)
        // The reader may have lost a channel since the search began, and its messages may be newer than that (I7).
        let access = await GuildAccess(of: reader, in: Array(Set(found.channels.values.compactMap(\.guild))), services)
        var readable = ReadableChannels(found.channels.values.filter { $0.guild == nil && $0.isOpen }.map(\.id))
        for visible in access.visible.values { readable.add(visible, of: reader) }
        let messages = found.messages.filter { found.channels[$0.channelID].map(readable.contains) == true }
        let hits = try zip(messages, await render(messages, found.details)).map { message, body in
            let started = found.threads[message.id].flatMap { $0.parentID == message.channelID ? $0 : nil }
            return Hit(
                message: message, json: try JSON.parse(body), guild: found.channels[message.channelID]?.guild,
                thread: found.threads[message.channelID] ?? started)
        }
        return (hits, access.unavailable)
    }
}
