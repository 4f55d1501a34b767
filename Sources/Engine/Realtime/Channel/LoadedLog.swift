import FluxCore
import FluxStore

/// A page of a channel's log with the messages and people that it shows, as they stand now (protocol 10.5). Stored entries supply only
/// ids, so that the log shows no words or names that history has lost.
struct LoadedLog: Sendable {
    private let entries: [ChannelEvent]
    private let guildID: GuildID?
    private let mediaBase: MediaBase
    /// The parsed bodies of updates and added reactions.
    private let stored: [SequenceNumber: JSON]
    /// The messages of the updates; deleted ones are missing.
    private let updated: [MessageID: Message]
    private let referenced: [MessageID: Message.Referenced]
    private let people: [UserID: User]

    /// - Throws: `.notCommitted` if Postgres cannot be asked.
    init(
        _ page: ChannelEventPage, of channelID: ChannelID, guildID: GuildID?, _ renderer: MessageRenderer
    ) async throws(APIError) {
        var shown: [Message] = []
        var stored: [SequenceNumber: JSON] = [:]
        var updatedIDs: Set<MessageID> = []
        for entry in page.events {
            switch entry.body {
            case .created(let message): shown.append(message)
            case .logged(let kind, let id, let payload) where kind == .messageUpdate || kind == .messageReactionAdd:
                stored[entry.seq] = (try? JSON.parse(payload)) ?? JSON.null
                if kind == .messageUpdate, let id { updatedIDs.insert(id) }
            case .logged, .void: break
            }
        }
        let standing: [Message]
        let people: [UserID: User]
        do throws(StoreError) {
            standing = try await renderer.standing(updatedIDs, in: channelID, guildID: guildID)
            shown += standing
            people = try await renderer.users.users(shown.accounts.union(stored.values.compactMap(Self.userID)))
            referenced = try await renderer.quotes(in: shown)
        } catch { throw .notCommitted }
        updated = Dictionary(standing.map { ($0.id, $0) }) { first, _ in first }
        entries = page.events
        mediaBase = renderer.mediaBase
        self.stored = stored
        self.people = people
        self.guildID = guildID
    }

    /// The author of an update, or who reacted.
    private static func userID(in body: JSON) -> UserID? {
        body["user_id"]?.snowflakeValue ?? body["author"]?["id"]?.snowflakeValue
    }

    /// The events, oldest first, each with its entry. Voids have nothing to show.
    func events(in conversation: any Conversation) -> [(event: ChannelEvent, kind: EventKind, body: [UInt8])] {
        zip(entries, encoded(in: conversation)).compactMap { entry, event in event.kind.map { (entry, $0, event.body) }
        }
    }

    /// Every entry, with what it shows.
    func encoded(in conversation: any Conversation) -> [CachedEvent] {
        entries.map { entry in
            func event(_ kind: EventKind?, _ body: [UInt8], _ message: Message? = nil, by id: UserID? = nil)
                -> CachedEvent
            {
                CachedEvent(
                    seq: entry.seq, epoch: entry.epoch, kind: kind, body: body, showing: message,
                    member: id.map { ($0, conversation.memberWithUser($0)) })
            }
            let userID = stored[entry.seq].flatMap(Self.userID)
            switch entry.body {
            case .created(let message): return event(.messageCreate, body(of: message, member: nil), message)
            case .logged(.messageUpdate, let id?, _):
                let message = updated[id]
                return event(
                    .messageUpdate, update(entry, of: id, conversation), message, by: message?.authorID ?? userID)
            case .logged(.messageReactionAdd, _, _):
                return event(.messageReactionAdd, reaction(entry, conversation), by: userID)
            case .logged(let kind, _, let payload): return event(kind, payload)
            case .void: return event(nil, [])
            }
        }
    }

    /// A deleted message is empty here, as in its create. Its deletion follows in the log.
    private func update(_ entry: ChannelEvent, of id: MessageID, _ conversation: any Conversation) -> [UInt8] {
        let announced = stored[entry.seq] ?? .null
        var message =
            updated[id]
            ?? Message(
                id: id, channelID: announced["channel_id"]?.snowflakeValue ?? Snowflake(0),
                authorID: Self.userID(in: announced) ?? Snowflake(0), seq: 0, epoch: 0)
        (message.seq, message.epoch) = (entry.seq, entry.epoch)
        // A pin's row is written after its event, so the message may not have it yet.
        message.pinned = announced["pinned"]?.boolValue ?? message.pinned
        return body(of: message, member: conversation.participant(message.authorID)?.member)
    }

    private func reaction(_ entry: ChannelEvent, _ conversation: any Conversation) -> [UInt8] {
        let announced = stored[entry.seq] ?? .null
        guard let former = announced["member"], let id = Self.userID(in: announced) else { return announced.encoded() }
        let user = people[id] ?? .deleted(id)
        let member =
            conversation.memberWithUser(id).flatMap { try? JSON.parse($0) }
            ?? former.overlaid(with: ["user": JSON.written { user.write(to: &$0) }])
        return announced.overlaid(with: ["member": member]).encoded()
    }

    private func body(of message: Message, member: [UInt8]?) -> [UInt8] {
        message.encoded(
            with: people, referenced: referenced[message.id] ?? .absent,
            guildEvent: guildID.map { Message.GuildContext(guildID: $0, member: member) }, mediaBase: mediaBase)
    }
}
