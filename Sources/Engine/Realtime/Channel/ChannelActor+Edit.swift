import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

extension ChannelActor {
    // MARK: Working on a message

    /// Another change of a message came between a decision and its commit.
    struct Overtaken: Error {}

    /// Of changes to one message that overtake each other, one succeeds in each attempt.
    private static let changeAttempts = 32

    /// Runs an operation on a message that exists. While one runs, the message's newest state stays in memory, so that another
    /// operation decides from it and not from what Postgres has so far. One that throws `Overtaken` runs again.
    /// - Throws: `.unknownMessage` if there is none, `.notCommitted` if it cannot be read now.
    func withMessage<Value>(
        _ id: MessageID, _ operation: (isolated ChannelActor, ActiveMessage, Message) async throws -> Value
    ) async throws -> Value {
        let entry = active[id] ?? ActiveMessage()
        writer.active[id] = entry
        entry.users += 1
        defer {
            entry.users -= 1
            if entry.users == 0 { writer.active[id] = nil }
        }
        if entry.message == nil { try await load(id, into: entry) }
        for _ in 1...Self.changeAttempts {
            guard let message = entry.message else { throw APIError.unknownMessage }
            do { return try await operation(self, entry, message) } catch is Overtaken {}
        }
        throw APIError.notCommitted
    }

    private func load(_ id: MessageID, into entry: ActiveMessage) async throws {
        if let message = state.tail[id] {
            entry.message = message
            return
        }
        guard !entry.isDeleted else { return }
        let loading: Task<Message?, any Error>
        if let running = entry.loading {
            loading = running
        } else {
            let (messages, channelID, guildID) = (services.messages, channelID, state.guildID)
            loading = Task { try await messages.find(id, in: channelID, guildID: guildID) }
            entry.loading = loading
        }
        let loaded: Message?
        do { loaded = try await loading.value } catch { throw APIError.notCommitted }
        if entry.message == nil, !entry.isDeleted { entry.message = loaded }
    }

    // MARK: Edit

    func edit(_ id: MessageID, _ command: ChannelCommand, attachments new: [Attachment]) async throws -> CommandReply {
        _ = try permissions(of: command.caller)
        try requireMessages()
        try await requireAdmission(of: command.caller.userID)
        let edited = try await withMessage(id) { channel, entry, message in
            let edit = try channel.readEdit(command, of: message)
            let needed = try edit.permissionsNeeded(on: message, by: command.caller.userID, addsFiles: !new.isEmpty)
            let right = WriteRight(caller: command.caller, needed: needed, reachesOthers: true)
            try channel.check(right)
            return try await channel.revise(
                message, in: entry, by: edit, new: new, permissions: channel.permissions(of: command.caller),
                right: right, command: command)
        }
        return CommandReply(status: 200, body: try await render(edited, for: command.caller.userID))
    }

    func readEdit(_ command: ChannelCommand, of message: Message) throws(APIError) -> MessageEdit {
        try MessageEdit(
            json: command.body, messageFlags: message.flags, contentLimit: services.settings.rules().messageLength)
    }

    /// Makes an edit that its sender may make, and returns the message when that is durable.
    /// - Parameter command: a member's request. Only that can name a copy's sources.
    func revise(
        _ message: Message, in entry: ActiveMessage, by edit: MessageEdit, new: [Attachment], permissions: Permissions,
        right: WriteRight?, command: ChannelCommand? = nil
    ) async throws -> Message {
        let changesContent = !edit.onlyTogglesEmbeds(of: message, addsFiles: !new.isEmpty)
        guard message.poll == nil || !changesContent else { throw APIError.pollCannotBeEdited }
        guard !message.isVoiceMessage || !changesContent else { throw APIError.voiceMessageCannotBeEdited }
        let repliedTo = edit.changesText(of: message.flags) ? try await personAnswered(by: message) : nil
        var edit = edit
        if let content = edit.content {
            let emoji = ScannedEmoji(scanning: content)
            edit.content = emoji.text(
                without: try await lookUpDeniedEmoji(in: emoji, of: message.applicationID ?? message.authorID))
        }
        let shown = FileAddress.files(of: message)
        let readable = try await lookUpReadable(
            unsignedFiles(in: edit.embeds, edit.components).subtracting(shown),
            by: message.applicationID ?? message.authorID)
        var changed = try apply(
            edit, to: message, new: new, readable: readable.union(shown), permissions: permissions, repliedTo: repliedTo
        )
        if let command { try addSources(from: command.body, by: command.caller, to: &changed) }
        // The answer that replaces a loading message is its first version.
        if changesContent, message.flags & MessageLimits.loadingFlag == 0 { changed.editedAt = .now() }
        var right = right
        right?.needed.formUnion(changed.permissionsToBorrow(since: message))
        if let right { try check(right) }
        do {
            try await store(changed, over: message, in: entry, by: right) {
                if changesContent {
                    try home?.screen(changed.withoutPreviews, isNew: false, login: command?.caller.loginID)
                }
                if edit.poll != nil, let poll = Poll(changed.poll), !schedule(poll, of: changed.id) {
                    throw APIError.notCommitted
                }
            }
        } catch {
            guard await home?.hitsAreStored() != false else { throw APIError.notCommitted }
            throw error
        }
        services.settings.previews?.note(changed, in: conversation)
        return changed
    }

    private func apply(
        _ edit: MessageEdit, to message: Message, new: [Attachment], readable: Set<FileID>, permissions: Permissions,
        repliedTo: User?
    ) throws(APIError) -> Message {
        var changed = message
        // Those of an edit that is made again are there.
        let new = new.filter { file in !message.attachments.contains { $0.id == file.id } || edit.attachments != nil }
        let files = new + message.attachments
        if let content = edit.content { changed.content = content }
        let losesEmbeds = edit.embeds.map { $0 != .array([]) } ?? false && !permissions.contains(.embedLinks)
        if let embeds = edit.embeds, !losesEmbeds { changed.embeds = stored(embeds, among: files, readable: readable) }
        if let components = edit.components { try show(components, in: &changed, among: files, readable: readable) }
        if let poll = edit.poll { changed.poll = poll.json(sentAt: .now()) }
        if let flags = edit.flags { changed.flags = flags }
        changed.removeOutdatedPreviews()
        changed.attachments = try Self.attachments(of: changed, after: edit, new: new)
        guard !changed.isEmpty else { throw losesEmbeds ? .missingPermissions : .emptyMessage }
        try changed.checkComponentsAreAlone()
        if edit.changesText(of: message.flags) {
            resolveMentions(
                in: changed.mentioningText, allowed: edit.allowedMentions, permissions: permissions,
                repliedTo: repliedTo
            ).write(to: &changed)
        }
        changed.flags &= ~MessageLimits.loadingFlag
        return changed
    }

    /// The files that a message keeps, and its new ones. What it shows in its embeds and components stays, though no list names it.
    private static func attachments(
        of message: Message, after edit: MessageEdit, new: [Attachment]
    ) throws(APIError) -> [Attachment] {
        var kept = message.attachments
        if let listed = edit.attachments {
            let inside = message.filesInside
            kept = kept.compactMap { file in
                let entry = listed.first { Snowflake($0.id) == file.id }
                return entry?.applied(to: file) ?? (inside.contains(file.id) ? file : nil)
            }
        }
        guard kept.count + new.count <= MessageLimits.attachments else {
            throw .form(
                ["attachments"], code: "BASE_TYPE_MAX_LENGTH",
                message: "Must be \(MessageLimits.attachments) or fewer in length.")
        }
        return kept + new
    }

    /// Who wrote the message that this one answers; nil where there is none any more.
    private func personAnswered(by message: Message) async throws(APIError) -> User? {
        guard message.kind == .reply, let id = message.reference?.messageID else { return nil }
        do {
            var answered = active[id]?.message ?? state.tail[id]
            if answered == nil {
                answered = try await services.messages.find(id, in: channelID, guildID: state.guildID)
            }
            guard let authorID = answered?.authorID else { return nil }
            return try await services.users.user(authorID)
        } catch { throw .notCommitted }
    }

    /// Shows and commits a message's new state as a MESSAGE_UPDATE: the whole message (protocol 7.9).
    /// - Throws: `Overtaken` if the message is no longer `former`, because the change in between would be lost.
    func store(
        _ changed: Message, over former: Message, in entry: ActiveMessage, by right: WriteRight?,
        provided condition: () throws -> Void = {}
    ) async throws {
        let author = try await author(of: changed)
        let referenced = await referencedBody(of: changed)
        let renewed = await renewingUsers(of: changed)
        try await record(
            .messageUpdate, about: changed.id, by: right,
            provided: {
                guard !entry.isDeleted else { throw APIError.unknownMessage }
                guard entry.message == former else { throw Overtaken() }
                try condition()
            },
            makeBody: { self.updateBody(of: renewed, by: author, referenced: referenced, sequence: $0) },
            makeChange: { .updateMessage(MessageRow(changed), $0) },
            messages: [MessageTransition(former: former, message: changed)],
            shown: { _ in entry.message = changed })
    }

    /// The body of a MESSAGE_UPDATE.
    func updateBody(
        of message: Message, by author: ChatPerson, referenced: Message.Referenced, sequence: SequenceNumber
    ) -> [UInt8] {
        var writer = JSONWriter()
        var shown = message.isCopy ? forEvent(message) : message
        shown.seq = sequence
        shown.epoch = state.epoch
        let mentions = message.mentions.compactMap {
            conversation.participant($0)?.user ?? services.users.cached($0)
        }
        shown.write(
            to: &writer, author: author.user, mentions: mentions, referenced: referenced,
            guildEvent: state.guildID.map { Message.GuildContext(guildID: $0, member: author.member) },
            mediaBase: services.settings.mediaBase)
        return writer.bytes
    }

    /// The message with its copies of users as they are today. Most have none, and do not wait.
    func renewingUsers(of message: Message) async -> Message {
        let copied = message.copiedUsers
        guard !copied.isEmpty else { return message }
        return message.renewingUsers(from: (try? await services.users.users(copied)) ?? [:])
    }

    func referencedBody(of message: Message) async -> Message.Referenced {
        guard message.kind == .reply else { return .absent }
        return (try? await services.renderer.quotes(in: [message]))?[message.id] ?? .deleted
    }

    // MARK: Delete

    func delete(_ id: MessageID, _ command: ChannelCommand) async throws -> CommandReply {
        let permissions = try permissions(of: command.caller)
        try requireMessages()
        try await withMessage(id) { channel, entry, message in
            let isAuthor = message.belongs(to: command.caller.userID)
            guard isAuthor || permissions.contains(.manageMessages) else {
                throw channel.isDirect ? APIError.notInDirectMessage : APIError.missingPermissions
            }
            let audit = isAuthor ? nil : try channel.deletionEntry(author: message.authorID, command)
            try await channel.remove(
                message, in: entry,
                by: WriteRight(caller: command.caller, needed: isAuthor ? [] : .manageMessages, audit: audit),
                keeping: channel.keptDeletion(of: [message], by: audit))
        }
        return .nothing
    }

    func remove(_ message: Message, in entry: ActiveMessage, by right: WriteRight?, keeping kept: KeptDeletion? = nil)
        async throws
    {
        try await removeTitles(from: [message], by: right, keeping: kept)
        guard !entry.isDeleted else { throw APIError.unknownMessage }
        try await record(
            .messageDelete, about: message.id, by: right, keeping: kept,
            makeBody: { self.body.messageDelete(message.id, sequence: $0) },
            makeChange: { .deleteMessages([message.id], self.channelID, $0) },
            messages: [MessageTransition(former: entry.message ?? message, message: nil)],
            shown: { _ in entry.markDeleted() })
        await pinsMayHaveGone(with: [message])
    }

    /// Deletes a message for good, or takes one file off it. A restorable message is erased whole.
    func expunge(_ id: MessageID, file: AttachmentID?) async throws -> CommandReply {
        do { try await expungeStanding(id, file: file) } catch let error as APIError where error.status == 404 {
            guard try await eraseKept(id) else { throw error }
        }
        return .nothing
    }

    /// A message of which nothing is left goes too.
    private func expungeStanding(_ id: MessageID, file: AttachmentID?) async throws {
        try await withMessage(id) { channel, entry, message in
            var changed = message
            changed.attachments.removeAll { $0.id == file }
            guard file != nil, !changed.isEmpty else { return try await channel.remove(message, in: entry, by: nil) }
            guard changed != message else { throw APIError.notFound }
            try await channel.store(changed, over: message, in: entry, by: nil)
        }
    }

    func expunge(_ ids: [MessageID]) async throws -> CommandReply {
        DeletedCount(count: try await remove(ids, by: nil)).reply
    }

    func bulkDelete(_ command: ChannelCommand) async throws -> CommandReply {
        guard !isDirect else {
            _ = try permissions(of: command.caller)
            throw APIError.notInDirectMessage
        }
        try require(.manageMessages, of: command.caller)
        try requireMessages()
        let ids = try Self.bulkIDs(command.body, now: services.clock.wallMilliseconds)
        _ = try await remove(ids, by: command)
        return .nothing
    }

    /// Deletes those of the messages that exist, in one event, and counts them. Without a command, the server acts.
    private func remove(_ ids: [MessageID], by command: ChannelCommand?) async throws -> Int {
        let found = try await standing(ids)
        guard !found.isEmpty else {
            try await commitNothing()
            return 0
        }
        let right = try command.map {
            WriteRight(caller: $0.caller, needed: .manageMessages, audit: try deletionEntry(count: found.count, $0))
        }
        try await recordDeletion(of: found, by: right, keeping: keptDeletion(of: found, by: right?.audit))
        await pinsMayHaveGone(with: found)
        return found.count
    }

    /// Those of the messages that exist.
    func standing(_ ids: [MessageID]) async throws(APIError) -> [Message] {
        await settle()
        let found: [Message]
        do { found = try await services.messages.batch(ids, in: channelID, guildID: state.guildID) } catch {
            throw .notCommitted
        }
        return found.filter { active[$0.id]?.isDeleted != true }
    }

    /// Deletes messages in one event, each as its newest state is.
    func recordDeletion(
        of messages: [Message], by right: WriteRight?, keeping kept: KeptDeletion?, isExpiry: Bool = false,
        removingTitlesIf isDue: @escaping @Sendable (GuildState) -> Bool = { _ in true },
        provided condition: () throws -> Void = {}
    ) async throws {
        let ids = messages.map(\.id)
        try await removeTitles(from: messages, by: right, keeping: kept, if: isDue)
        try await record(
            .messageDeleteBulk, about: nil, by: right, keeping: kept, provided: condition,
            makeBody: { self.body.messageDeleteBulk(ids, isExpiry: isExpiry, sequence: $0) },
            makeChange: { .deleteMessages(ids, self.channelID, $0) },
            messages: messages.map { MessageTransition(former: active[$0.id]?.message ?? $0, message: nil) },
            shown: { channel in for id in ids { channel.active[id]?.markDeleted() } })
    }

    /// The ids of a bulk delete: 2 to 100, none older than 14 days (protocol 3.5).
    private static func bulkIDs(_ body: JSON, now: Int64) throws(APIError) -> [MessageID] {
        guard let listed = body["messages"]?.arrayValue else {
            throw .form(["messages"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        var ids: Set<MessageID> = []
        for (index, value) in listed.enumerated() {
            guard let id = value.snowflakeValue else {
                throw .form(
                    ["messages", String(index)], code: "NUMBER_TYPE_COERCE", message: "The value is not snowflake.")
            }
            ids.insert(id)
        }
        guard (2...100).contains(ids.count) else { throw .bulkDeleteCount }
        let oldest = Snowflake.lowest(atMilliseconds: now - 14 * 86_400_000)
        guard ids.allSatisfy({ $0 >= oldest }) else { throw .bulkDeleteTooOld }
        return ids.sorted()
    }
}
