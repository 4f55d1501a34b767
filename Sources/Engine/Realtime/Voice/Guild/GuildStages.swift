import FluxCommands
import FluxCore
import FluxStore

/// A guild's live stages, by channel. Members see those of the channels that they may view.
struct GuildStages {
    fileprivate(set) var all: [ChannelID: StageInstance] = [:]

    subscript(channelID: ChannelID) -> StageInstance? { all[channelID] }

    func plan(
        _ operation: VoiceOperation, in channelID: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let held = try state.checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        guard operation.isRead || held.isSuperset(of: [.manageChannels, .muteMembers, .moveMembers]) else {
            throw .missingPermissions
        }
        let old = all[channelID]
        if operation == .openStage {
            guard state.channels[channelID]?.kind == .stage else { throw .wrongChannelKind }
            guard old == nil else { throw .stageIsOpen }
        } else {
            guard let old else { throw .unknownStage }
            if operation == .stage { return GuildPlan(reply: .ok { $0.json(old.json) }) }
            if operation == .closeStage {
                return GuildPlan(changes: try state.schedule.closing(old, request, state), reply: .nothing)
            }
        }
        var reader = request.reader
        let field = reader.name("topic", VoiceLimits.topic)
        let topic = field.value ?? old?.topic ?? reader.require("topic", field) ?? ""
        let eventID = if let old { old.eventID } else { reader.snowflake("guild_scheduled_event_id").value }
        try reader.finish()
        let stageID = if let old { old.id } else { try request.mint() }
        var stage = StageInstance(id: stageID, guildID: state.id, channelID: channelID, topic: topic)
        stage.eventID = eventID
        let starting = old == nil ? try state.schedule.startingEvent(of: stage, request, &state) : []
        return GuildPlan(
            changes: stage == old ? [] : [.subject(StageChange(stage: stage))] + starting,
            reply: .ok { $0.json(stage.json) })
    }

    static let hooks = GuildSubject(
        kind: .stages,
        load: { loaded, state in
            for stage in loaded.stages { state.stages.all[stage.channelID] = stage }
        },
        channelDeletion: { channelID, state in
            state.stages.all[channelID].map { [.subject(StageChange(stage: $0, isClosed: true))] } ?? []
        },
        channelEvents: { channel, isRevealed, state in
            guard channel.kind.hasVoice, let stage = state.stages.all[channel.id] else { return [] }
            let kind: EventKind = isRevealed ? .stageInstanceCreate : .stageInstanceDelete
            return [StreamEvent(kind: kind, body: stage.json.encoded(), intents: .guilds)]
        },
        writeOpening: { _, visibility, writer, state in
            let shown = state.stages.all.values.filter { visibility.contains($0.channelID) }
            writer.field("stage_instances", JSON.array(shown.map(\.json)))
        })
}

/// A stage is opened, renamed or closed.
struct StageChange: SubjectChange {
    let stage: StageInstance
    var isClosed = false

    func statements(_ state: GuildState) -> [Statement] { [isClosed ? .deleteStage(stage) : .putStage(stage)] }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        let old = state.stages[stage.channelID]
        return Deed.diff(
            isClosed ? .stageDelete : old == nil ? .stageCreate : .stageUpdate, stage.id, old, isClosed ? nil : stage,
            options: ["channel_id": JSON(stage.channelID)])
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        let old = exchange(&state.stages.all[stage.channelID], with: isClosed ? nil : stage)
        let kind: EventKind = isClosed ? .stageInstanceDelete : old == nil ? .stageInstanceCreate : .stageInstanceUpdate
        return [GuildEvent(kind, body: stage.json.encoded(), audience: .viewers(of: stage.channelID))]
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
