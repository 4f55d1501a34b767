import FluxCluster
import FluxCore

/// An operation on threads. Its subject is a thread unless the case names another. The raw value is its number between nodes.
/// Threads are changed and deleted by the operations of channels.
public enum ThreadOperation: UInt8, Sendable, CaseIterable {
    /// In a channel. The target, if any, is the starting message, which the edge has found there. Body: the thread.
    case start = 1
    /// The target is a user.
    case addMember, removeMember
    /// The target is a user. Body: `with_member`.
    case member
    /// The target is the user after whom the page begins. Body: `with_member`, `limit`.
    case listMembers
    /// In the guild.
    case listActive
    /// Archived threads of a channel. Body: `before`, `limit`.
    case listPublic, listPrivate, listJoined
    /// From the thread, which has checked the sender: a message is waiting.
    case reopen
    /// From the thread: the caller has written. Body: the ids of the mentioned users.
    case gather
    /// In the guild, from its timer.
    case archiveIdle
    /// In a post. The target is the reply, which the edge has found there; without one the mark is removed.
    case setAnswer
    /// In a post: the target has been deleted, and so cannot be the answer.
    case forgetAnswer
    /// From retention, which has found it empty. Answered with a `DeletedCount`.
    case expire

    var since: WireVersion {
        switch self {
        case .setAnswer, .forgetAnswer: .forums
        case .expire: .retention
        default: .oldest
        }
    }

    package var isRead: Bool {
        switch self {
        case .member, .listMembers, .listActive, .listPublic, .listPrivate, .listJoined: true
        case .start, .addMember, .removeMember, .reopen, .gather, .archiveIdle, .setAnswer, .forgetAnswer, .expire:
            false
        }
    }
}

extension WireVersion {
    package static let forums = WireVersion(rawValue: 8)
    static let retention = WireVersion(rawValue: 9)
}

extension APIError {
    public static let threadExists = APIError(
        status: 400, code: 160004, message: "A thread has already been created for this message")
    package static let threadArchived = APIError(status: 400, code: 50083, message: "Thread is archived")
    package static let threadLocked = APIError(status: 403, code: 160005, message: "Thread is locked")
    package static let threadFull = APIError(
        status: 400, code: 30033, message: "Maximum number of thread participants reached")
}
