import FluxCore
import Foundation

extension LargeDemo {
    /// Writes a guild as DiscordChatExporter does: five channels, short threads, and a file in every twentieth message.
    mutating func writeExport(to folder: ScratchFolder) throws {
        let guild: JSON = ["id": id(at: founded.adding(seconds: 60)), "name": "The Old Shed"]
        // Their ids are in their usernames, so they do not depend on the time.
        let authors = (0..<10 * growth).map { number -> JSON in
            let (username, name) = LargeDemoWords.person(using: &random)
            return [
                "id": .string("\((100_000_000_000 + number) << 22)"), "name": .string(username),
                "nickname": .string(name ?? username), "discriminator": "0000", "isBot": false,
            ]
        }
        var written = 0
        func write(_ bytes: [UInt8], to name: String) throws { try folder.create(name).write(contentsOf: Data(bytes)) }
        func add(_ channel: JSON, at moments: [Timestamp]) throws {
            let messages = try moments.map { moment -> JSON in
                written += 1
                var attachments: [JSON] = []
                if written.isMultiple(of: 20) {
                    let (name, bytes) = file(written / 20)
                    try write(bytes, to: "media/\(name)")
                    attachments = [["id": id(at: moment), "url": .string("media/\(name)"), "fileName": .string(name)]]
                }
                return [
                    "id": id(at: moment), "type": "Default", "content": .string(history.texts.favorite(using: &random)),
                    "author": authors.favorite(using: &random), "attachments": .array(attachments),
                ]
            }
            let export: JSON = ["guild": guild, "channel": channel, "messages": .array(messages)]
            try write(export.encoded(), to: "\(written).json")
        }

        for name in LargeDemoWords.rooms.prefix(5) {
            let (room, count) = (id(at: founded.adding(seconds: 120)), 16 * growth)
            try add(
                ["id": room, "type": "GuildTextChat", "name": .string(name)],
                at: (0..<count).map { moment($0, of: count) })
            for number in 0..<growth {
                let (start, title) = (moment(number, of: growth), history.titles.favorite(using: &random))
                try add(
                    ["id": id(at: start), "type": "GuildPublicThread", "name": .string(title), "categoryId": room],
                    at: (1...4).map { start.adding(seconds: 60 * $0) })
            }
        }
    }

    private mutating func id(at moment: Timestamp) -> JSON { .string("\(identifiers.next(at: moment))") }
}
