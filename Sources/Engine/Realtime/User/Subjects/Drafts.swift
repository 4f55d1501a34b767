import FluxCore
import FluxStore

extension UserSubject {
    /// The texts that a person has begun to write (protocol 9.5). No channel is looked up, so a draft outlasts the access to its channel.
    static let drafts = UserSubject(
        event: { channelID, draft, _ in UserEvent(.userDraftUpdate) { $0.json(DraftText.json(draft, in: channelID)) } },
        ready: { entries, writer in
            writer.json(.array(entries.sorted { $0.key < $1.key }.map { DraftText.json($0.value, in: $0.key) }))
        })
}

/// The stored form of a draft, `{content, title}`. An empty draft has none.
private enum DraftText {
    static func read(_ reader: inout BodyReader) -> [UInt8]? {
        let content = reader.string("content", length: 0...8_000).value ?? ""
        let title = reader.string("title", length: 0...500).value ?? ""
        guard !content.isEmpty || !title.isEmpty else { return nil }
        let draft: JSON = ["content": .string(content), "title": .string(title)]
        return draft.encoded()
    }

    static func json(_ stored: [UInt8]?, in channelID: ChannelID) -> JSON {
        let draft = stored.flatMap { try? JSON.parse($0) }
        return ["channel_id": JSON(channelID), "content": draft?["content"] ?? "", "title": draft?["title"] ?? ""]
    }
}

extension UserState {
    /// Replaces only the text that the caller has seen, so that no device overwrites another's. The reply is what stands afterwards.
    func setDraft(in channelID: ChannelID, _ body: JSON) throws(APIError) -> UserPlan {
        var reader = BodyReader(body)
        let wanted = DraftText.read(&reader)
        let previous = reader.part("previous", DraftText.read).value ?? nil
        try reader.finish()
        let stored = self[.drafts][channelID]
        let draft = stored == previous ? wanted : stored
        return UserPlan(
            changes: try changes(setting: channelID, to: draft, in: .drafts, whenFull: PersonalTable.drafts.whenFull),
            reply: .ok { $0.json(DraftText.json(draft, in: channelID)) })
    }
}
