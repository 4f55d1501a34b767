import FluxAPI
import FluxCore
import FluxFiles
import FluxStore
import NIOCore

extension LargeDemo {
    /// Most are texts of up to about 20 kB. Only one in 25 is a picture, because each takes a turn of the image converter.
    mutating func file(_ number: Int) -> (name: String, bytes: [UInt8]) {
        guard number.isMultiple(of: 25) else {
            let lines = (0..<Int.random(in: 1...300, using: &random)).map { _ in history.texts.favorite(using: &random)
            }
            return ("notes-\(number).txt", Array(lines.joined(separator: "\n").utf8))
        }
        return ("portrait-\(number).png", DemoCommunity.people.favorite(using: &random).portrait.bytes)
    }

    /// Stores the files of the main guild's gallery, and adds a message for each.
    mutating func addFiles(to attachments: AttachmentStore) async throws {
        guard let gallery else { return }
        var (messages, objects): ([ImportedMessage], [NewObject]) = ([], [])
        let count = 20 * growth
        for number in 0..<count {
            let (name, bytes) = file(number)
            let prepared = try await attachments.prepare(
                UploadedContent(ByteBuffer(bytes: bytes)), named: name, description: nil, in: gallery)
            var message = Message(
                id: identifiers.next(at: moment(number, of: count)), channelID: gallery, guildID: guildID,
                authorID: history.users[number % 50].id, kind: .plain, seq: 0, epoch: 0)
            (message.content, message.attachments) = (history.titles.favorite(using: &random), [prepared.attachment])
            messages.append(ImportedMessage(message))
            objects.append(prepared.object)
        }
        try await attachments.keep(objects)
        var writer = HistoryWriter(of: gallery)
        history.finalStatements += try writer.write(messages)
    }
}
