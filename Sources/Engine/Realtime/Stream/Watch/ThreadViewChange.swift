import FluxCore

/// What an event that names its readers changes about the threads that they see or have joined.
struct ThreadViewChange {
    /// The threads whose counts may have changed.
    var heads: [ChannelHead] = []
    /// If it concerns only some of the readers, those who have left the thread.
    var leavers: [UserID]?
    /// Whether the readers may have lost a private thread.
    var mayEndAccess = false
    /// The channels in which the readers may have gained an archived thread.
    var parents: [ChannelID] = []

    init?(_ event: StreamEvent) {
        guard event.audience.users != nil else { return nil }
        switch event.kind {
        case .threadDelete:
            mayEndAccess = true
        case .threadListSync:
            mayEndAccess = true
            // The search for read marks finds the other public ones.
            let body = event.json
            parents = body.elements("channel_ids").compactMap(\.snowflakeValue)
            let joined = Set(body.elements("members").compactMap { $0["id"]?.snowflakeValue })
            heads = body.elements("threads").filter {
                $0["type"]?.intValue == ChannelKind.privateThread.rawValue
                    || $0["id"]?.snowflakeValue.map(joined.contains) == true
            }.compactMap(ChannelHead.init(ofUsed:))
        case .threadCreate:
            heads = [event.json].compactMap(ChannelHead.init(ofUsed:))
        case .threadUpdate:
            // A moderator may not have been told the mark of a private thread while it was archived.
            let thread = event.json
            guard thread["thread_metadata"]?["archived"] != true else { return nil }
            heads = [thread].compactMap(ChannelHead.init(ofUsed:))
        case .threadMemberUpdate, .threadMembersUpdate:
            let body = event.json
            heads = body["id"]?.snowflakeValue.map { [.start(of: $0)] } ?? []
            if event.kind == .threadMembersUpdate {
                leavers = body.elements("removed_member_ids").compactMap(\.snowflakeValue)
            }
        default:
            return nil
        }
    }
}
