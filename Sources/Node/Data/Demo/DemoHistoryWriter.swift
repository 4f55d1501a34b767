import FluxAPI
import FluxCore
import FluxStore

/// Turns a talk into messages: names become mentions, notes become reactions and pins.
struct DemoHistoryWriter {
    let people: [String: UserID]
    /// Nil in a direct conversation.
    var guildID: GuildID?
    var channels: [String: ChannelID] = [:]
    var roles: [String: RoleID] = [:]
    var emojis: [String: EmojiID] = [:]

    /// The messages by growing ids.
    /// - Parameter files: what came with the lines of those numbers.
    func messages(
        of talk: Talk, in channelID: ChannelID, files: [Int: [Attachment]], _ identifiers: inout ImportedIdentifiers
    ) throws -> [ImportedMessage] {
        var messages: [ImportedMessage] = []
        /// The messages of the lines; a pin adds one of its own.
        var ofLines: [Message] = []
        for (index, line) in talk.lines.enumerated() {
            var message = Message(
                id: identifiers.next(at: line.at), channelID: channelID, guildID: guildID,
                authorID: try person(line.speaker), kind: line.hasJoined ? .joined : .plain, seq: 0, epoch: 0)
            (message.content, message.mentions) = resolve(line.text)
            message.attachments = files[index] ?? []
            if line.isEdited { message.editedAt = line.at.adding(seconds: 95) }
            if let answered = line.answers.map({ ofLines[$0] }) {
                message.kind = .reply
                message.reference = MessageReference(
                    channelID: channelID, messageID: answered.id, guildID: guildID)
                if !message.mentions.contains(answered.authorID) { message.mentions.append(answered.authorID) }
            }
            ofLines.append(message)
            let pinnedAt = line.pinnedBy == nil ? nil : line.at.adding(seconds: 7)
            let reactions = try line.reactions.map { reaction in
                ReactionSet(emoji: emoji(reaction.emoji), userIDs: try reaction.people.map(person))
            }
            messages.append(ImportedMessage(message, reactions: reactions, pinnedAt: pinnedAt))
            if let pinnedBy = line.pinnedBy, let pinnedAt {
                messages.append(
                    ImportedMessage(
                        Message(
                            id: identifiers.next(at: pinnedAt), channelID: channelID, guildID: guildID,
                            authorID: try person(pinnedBy), kind: .pinned,
                            reference: MessageReference(channelID: channelID, messageID: message.id, guildID: guildID),
                            seq: 0, epoch: 0)))
            }
        }
        return messages
    }

    private func person(_ name: String) throws -> UserID {
        guard let id = people[name] else { throw Talk.Mistake(description: "nobody is called \(name)") }
        return id
    }

    private func emoji(_ text: String) -> Emoji {
        let name = text.filter { $0 != ":" }
        return emojis[name].map { Emoji(id: $0, name: name) } ?? Emoji(id: nil, name: text)
    }

    /// The text as clients send it, and whom it mentions.
    private func resolve(_ text: String) -> (text: String, mentions: [UserID]) {
        var mentions: [UserID] = []
        let resolved = text.replacing(/([@#:])([a-z-]+)(:?)/) { match in
            let name = String(match.2)
            switch match.1 {
            case "@":
                guard let id = people[name] else { break }
                if !mentions.contains(id) { mentions.append(id) }
                return "<@\(id)>\(match.3)"
            case "#":
                guard let id = channels[name] else { break }
                return "<#\(id)>\(match.3)"
            default:
                guard match.3 == ":", let id = emojis[name] else { break }
                return "<:\(name):\(id)>"
            }
            return String(match.0)
        }
        return (resolved, mentions)
    }

    /// The bytes of a file that somebody sends.
    static func content(of name: String) throws -> [UInt8] {
        if name.hasSuffix(".gpx") { return track() }
        let picture = name.hasSuffix(".png") ? EmbeddedPicture(String(name.dropLast(4))).bytes : []
        guard !picture.isEmpty else { throw Talk.Mistake(description: "there is no file \(name)") }
        return picture
    }

    /// A track for watches: up a ridge and down again, a point every few minutes.
    private static func track() -> [UInt8] {
        let points = (0..<90).map { step in
            let way = Double(step) / 89
            let climb = way < 0.55 ? way / 0.55 : (1 - way) / 0.45
            let wind = 0.004 * Double(step * 7 % 5) / 5
            return """
                  <trkpt lat="\(46.6 + 0.03 * way + wind)" lon="\(8.02 + 0.05 * way - wind)">\
                <ele>\(Int(1_530 + 870 * climb))</ele></trkpt>
                """
        }
        let text = """
            <?xml version="1.0" encoding="UTF-8"?>
            <gpx version="1.1" creator="Larch Hut Club" xmlns="http://www.topografix.com/GPX/1/1">
              <trk><name>South ridge</name><trkseg>
            \(points.joined(separator: "\n"))
              </trkseg></trk>
            </gpx>

            """
        return Array(text.utf8)
    }
}
