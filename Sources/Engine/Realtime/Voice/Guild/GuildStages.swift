import FluxCommands
import FluxCore
import FluxStore

/// Opening, renaming and closing live stages.
extension GuildState {
    mutating func planStage(_ operation: VoiceOperation, in channelID: ChannelID, _ request: GuildRequest)
        throws(APIError) -> GuildPlan
    {
        let held = try checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        guard operation.isRead || held.isSuperset(of: [.manageChannels, .muteMembers, .moveMembers]) else {
            throw .missingPermissions
        }
        let old = stages[channelID]
        if operation == .openStage {
            guard channels[channelID]?.kind == .stage else { throw .wrongChannelKind }
            guard old == nil else { throw .stageIsOpen }
        } else {
            guard let old else { throw .unknownStage }
            if operation == .stage { return GuildPlan(reply: .ok { $0.json(old.json) }) }
            if operation == .closeStage { return GuildPlan(changes: try closing(old, request), reply: .nothing) }
        }
        var reader = request.reader
        let field = reader.name("topic", VoiceLimits.topic)
        let topic = field.value ?? old?.topic ?? reader.require("topic", field) ?? ""
        let eventID = if let old { old.eventID } else { reader.snowflake("guild_scheduled_event_id").value }
        try reader.finish()
        let stageID = if let old { old.id } else { try request.mint() }
        var stage = StageInstance(id: stageID, guildID: id, channelID: channelID, topic: topic)
        stage.eventID = eventID
        let starting = old == nil ? try startingEvent(of: stage, request) : []
        return GuildPlan(
            changes: stage == old ? [] : [.stageChanged(stage)] + starting, reply: .ok { $0.json(stage.json) })
    }

    mutating func apply(_ stage: StageInstance, isClosed: Bool) -> GuildEvent {
        let kind: EventKind =
            isClosed
            ? .stageInstanceDelete : stages[stage.channelID] == nil ? .stageInstanceCreate : .stageInstanceUpdate
        stages[stage.channelID] = isClosed ? nil : stage
        return GuildEvent(kind, body: stage.json.encoded(), audience: .viewers(of: stage.channelID))
    }
}

extension StageInstance: Audited {
    static let auditedKeys = ["topic", "privacy_level"]
    var auditedObject: JSON { json }

    /// The stage instance object. Privacy level 2 means members only.
    var json: JSON {
        [
            "id": JSON(id), "guild_id": JSON(guildID), "channel_id": JSON(channelID), "topic": .string(topic),
            "privacy_level": 2,
            "discoverable_disabled": true, "guild_scheduled_event_id": eventID.map { JSON($0) } ?? .null,
        ]
    }
}

extension GuildChange {
    /// Whether it stores a stage channel, which nodes without voice cannot load.
    var createsStage: Bool {
        switch self {
        case .channelCreated(let channel): channel.kind == .stage
        case .guildCreated(let founding): founding.channels.contains { $0.kind == .stage }
        default: false
        }
    }
}
