import FluxCommands
import FluxCore

/// The still pictures of streams. Each is kept in its streamer's seat, and is never stored.
extension ChannelActor {
    func streamPreview(of userID: UserID, _ command: ChannelCommand) throws(APIError) -> CommandReply {
        let seat = try voiceCoordinator(for: command.caller)?.seats[userID]
        let image = seat?.place.room == channelID ? seat?.preview : nil
        let body: JSON = ["image": image.map(JSON.string) ?? .null]
        return CommandReply(status: 200, body: body.encoded())
    }

    func setStreamPreview(_ command: ChannelCommand) throws(APIError) -> CommandReply {
        let userID = command.caller.userID
        guard let coordinator = try voiceCoordinator(for: command.caller), let seat = coordinator.seats[userID],
            seat.place.room == channelID, seat.grant.showsScreen
        else { throw .notStreaming }
        coordinator.seats[userID]?.preview = command.body["image"]?.stringValue
        return .nothing
    }

    /// Nil while nobody is in voice. Refuses a caller who may not join this channel.
    func voiceCoordinator(for caller: Caller) throws(APIError) -> VoiceCoordinator? {
        let host: (any VoiceHostContext)? = if let direct = conversation as? DirectConversation { direct } else { home }
        guard let host else { throw .unknownChannel }
        _ = try host.voiceRights(of: caller.userID, in: channelID)
        return loop.voice[host.voiceHost.id]
    }
}

extension APIError {
    static let notStreaming = APIError(status: 400, code: 40032, message: "You are not streaming in this channel.")
}
