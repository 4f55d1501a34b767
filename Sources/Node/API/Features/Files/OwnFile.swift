import FluxCore
import FluxFiles
import FluxOutgoing

/// A file of this server that a link names by a path of `FileRoutes`.
///
/// Discord's hosts count as this server's, because bots write them before the ids of avatars, emoji and files, whoever gave them the ids.
struct OwnFile {
    private enum Content {
        case stored(ObjectKey)
        case defaultAvatar(Int)
    }

    private static let discordHosts: Set = ["cdn.discordapp.com", "media.discordapp.net"]

    /// Its address on this server, without the link's query.
    let address: WebAddress
    let name: String
    private let content: Content
    private let storage: any ObjectStorage

    /// Nil unless this server has the file.
    init?(_ link: WebAddress, _ services: Services) async throws {
        let path = String(link.target.prefix { $0 != "?" })
        guard let address = WebAddress(services.mediaBase.origin + path),
            link.origin == address.origin || Self.discordHosts.contains(link.host),
            let name = path.split(separator: "/").last.flatMap(PercentEncoding.decode),
            let content = Self.content(at: path, named: name)
        else { return nil }
        (self.address, self.name, self.content, storage) = (address, name, content, services.attachments.storage)
        if case .stored(let key) = content, try await storage.open(key, range: nil) == nil { return nil }
    }

    /// An avatar, icon, banner, emoji or sticker. Attachments are left out, because showing one needs ATTACH_FILES (`FileAddress`).
    static func picture(at link: WebAddress, _ services: Services) async throws -> OwnFile? {
        link.target.hasPrefix("/attachments/") ? nil : try await OwnFile(link, services)
    }

    /// Its first bytes: all of them, or more than `count`.
    func start(beyond count: Int) async throws -> [UInt8] {
        switch content {
        case .defaultAvatar(let number): return DefaultAvatar.pictures[number]
        case .stored(let key):
            let object = try await storage.open(key, range: nil)
            var bytes: [UInt8] = []
            while bytes.count <= count, let piece = try await object?.reader.next() { bytes += piece.readableBytesView }
            return bytes
        }
    }

    private static func content(at path: String, named name: String) -> Content? {
        if let (_, channel, id) = path.wholeMatch(of: #//attachments/(\d+)/(\d+)/[^/]+/#)?.output {
            guard let channel = Snowflake(String(channel)), let id = Snowflake(String(id)) else { return nil }
            return AttachmentStore.key(channelID: channel, attachmentID: id, filename: name).map(Content.stored)
        }
        if let number = path.wholeMatch(of: #//embed/avatars/(\d)\.\w+/#).flatMap({ Int($0.1) }) {
            return DefaultAvatar.pictures.indices.contains(number) ? .defaultAvatar(number) : nil
        }
        if let (_, id) = path.wholeMatch(of: #//(?:emojis|stickers)/(\d+)\.\w+/#)?.output {
            return Snowflake(String(id)).flatMap(ImageStore.emojiKey).map(Content.stored)
        }
        let picture =
            #//(?:(?:avatars|banners|guild-events|(?:\w+-)?icons)/\d+|guilds/\d+/users/\d+/avatars)/(\w+)\.\w+/#
        return path.wholeMatch(of: picture).flatMap { ImageHash($0.1)?.key }.map(Content.stored)
    }
}
