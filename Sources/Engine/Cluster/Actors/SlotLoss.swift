/// The error that an actor throws or answers with when it learns that another node owns its slot: the system sends the call on.
public enum SlotLoss: Error {
    /// The actor has done nothing of what it was asked for: the call goes to the new owner.
    case notBegun
    /// The call's changes may or may not have been stored: the call is made again if that does no harm.
    case inFlight
}

extension CallError {
    /// Returns the error for a call whose actor threw `error`. Errors that an actor passes on from its own calls say nothing about where it
    /// lives.
    static func report(of error: any Error) -> any Error {
        switch error {
        case SlotLoss.notBegun: CallError.notOwner(node: nil, epoch: 0)
        case SlotLoss.inFlight: CallError.slotLost
        case CallError.notOwner, CallError.slotLost: CallError.unreachable
        default: error
        }
    }
}
