import FluxCommands
import FluxCore
import Foundation

extension ChannelActor {
    /// Returns when the change of the caller's voice state, if there is one, has been announced.
    func perform(_ operation: EncoderOperation, _ command: ChannelCommand) async throws -> CommandReply {
        let (userID, body) = (command.caller.userID, command.body)
        guard let coordinator = try voiceCoordinator(for: command.caller),
            let state = coordinator.table.states[userID], state.channelID == channelID
        else { throw operation.refusalOutsideCall }
        switch operation {
        case .allow:
            guard let loginID = body["login_id"]?.snowflakeValue else { throw APIError.internalFailure }
            try coordinator.allowEncoder(of: loginID, for: userID, in: channelID)
        case .disallow: if state.encoder != nil { coordinator.set(state.withoutEncoder) }
        case .stop: try coordinator.stopEncoder(body["stream_id"]?.snowflakeValue, of: userID)
        case .start:
            guard let loginID = body["login_id"]?.snowflakeValue, let id = body["stream_id"]?.snowflakeValue,
                let digest = body["digest"]?.stringValue.flatMap({ Data(base64Encoded: $0) }),
                let offer = body["sdp"]?.stringValue
            else { throw APIError.internalFailure }
            let encoder = VoiceSeat.Encoder(id: id, loginID: loginID, keyDigest: Array(digest))
            let answer: String = try await withCheckedThrowingContinuation { continuation in
                coordinator.attach(encoder, offer: offer, to: MediaSeat(room: channelID, user: userID)) {
                    continuation.resume(with: $0)
                }
            }
            return CommandReply(status: 200, body: (["sdp": .string(answer)] as JSON).encoded())
        }
        let result = await withCheckedContinuation { continuation in
            coordinator.whenStored(userID) { continuation.resume(returning: $0) }
        }
        guard result == .committed else { throw APIError.serviceUnavailable }
        return .nothing
    }
}

extension EncoderOperation {
    fileprivate var refusalOutsideCall: APIError {
        switch self {
        case .allow, .disallow: .notInVoice
        case .start: .encoderNotAllowed
        case .stop: .unknownStream
        }
    }
}
