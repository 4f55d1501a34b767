import FluxCommands
import FluxCore
import FluxRealtime

/// Passes acks to production's `UserState`. Their events may be lost with this owner after their commit.
extension UserOwner {
    /// An id from the future is cut to the channel's newest message.
    func acknowledge(_ ack: ReadAck) {
        guard ack.messageID > .lowest(atMilliseconds: node.timestamp.milliseconds) else { return decide(ack) }
        node.askOwner(of: ack.channelID) { owner, respond in
            respond(owner.state.lastMessageID)
        } _: { [self] (newest: MessageID?) in
            guard let newest else { return }
            var ack = ack
            ack.messageID = min(ack.messageID, newest)
            decide(ack)
        }
    }

    private func decide(_ ack: ReadAck) {
        let command = UserCommand(
            caller: Caller(userID: userID, isBot: false), operation: .acknowledge(ack.channelID, ack.messageID),
            body: ["manual": .bool(ack.isManual)])
        decide(command, about: userID) { _ in }
    }
}
