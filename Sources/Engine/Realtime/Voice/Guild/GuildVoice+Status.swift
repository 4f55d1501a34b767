import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The statuses of voice channels (protocol 9.6).
extension GuildVoice {
    func setStatus(
        of channelID: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let held = try state.checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        guard state.channels[channelID]?.kind == .voice else { throw .wrongChannelKind }
        let isConnected = states[request.callerID]?.channelID == channelID
        guard held.contains(.setVoiceChannelStatus), isConnected || held.contains(.manageChannels) else {
            throw .missingPermissions
        }
        if let refusal = state.silence(of: request.callerID, at: request.now) { throw refusal }
        var reader = request.reader
        let text = reader.optionalName("status", 1...500).value
        try reader.finish()
        if let text {
            try state.autoMod.screen(title: text, by: request.callerID, in: channelID, at: request.now, &state)
        }
        let status = text.map { VoiceStatus(text: $0, wasOccupied: isOccupied(channelID)) }
        let change = VoiceStatusChange(channelID: channelID, status: status)
        return GuildPlan(changes: status == statuses[channelID] ? [] : [.subject(change)], reply: .nothing)
    }

    /// The changes that clear a status once the last person has left. They follow from stored state alone, so a new owner finds
    /// those that a crash has lost.
    var dueStatusChanges: [GuildChange] {
        statuses.filter { $0.value.wasOccupied != isOccupied($0.key) }.map { id, old in
            let status = old.wasOccupied ? nil : VoiceStatus(text: old.text, wasOccupied: true)
            return .subject(VoiceStatusChange(channelID: id, status: status))
        }
    }

    /// The body of VOICE_CHANNEL_STATUS_UPDATE.
    static func statusBody(_ text: String?, of channelID: ChannelID, in guildID: GuildID) -> JSON {
        ["id": JSON(channelID), "guild_id": JSON(guildID), "status": text.map(JSON.string) ?? .null]
    }
}

/// A voice channel's status is set or cleared.
struct VoiceStatusChange: SubjectChange {
    let channelID: ChannelID
    let status: VoiceStatus?

    func statements(_ state: GuildState) -> [Statement] { [.setVoiceStatus(status, of: channelID, in: state.id)] }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        guard operation == .voice(.setStatus, channelID), state.voice.statuses[channelID]?.text != status?.text else {
            return []
        }
        // Not among the changes, where libraries take `status` for the number of a scheduled event's.
        let options = JSON(members: ["channel_id": JSON(channelID), "status": status.map { JSON.string($0.text) }])
        return [
            Deed(action: status == nil ? .voiceStatusDelete : .voiceStatusCreate, target: channelID, options: options)
        ]
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        guard exchange(&state.voice.statuses[channelID], with: status)?.text != status?.text else { return [] }
        let body = GuildVoice.statusBody(status?.text, of: channelID, in: state.id)
        return [GuildEvent(.voiceChannelStatusUpdate, body: body.encoded(), audience: .viewers(of: channelID))]
    }
}
