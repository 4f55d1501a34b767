import FluxCore

/// An operation on threads. Its subject is a thread unless the case names another. The raw value is its number between nodes.
/// Threads are changed and deleted by the operations of channels.
public enum ThreadOperation: UInt8, Sendable, CaseIterable {
    /// In a channel. The target, if any, is the starting message, which the edge has found there. Body: the thread.
    case start = 1
    /// The target is a user.
    case addMember = 2
    case removeMember = 3
    /// The target is a user. Body: `with_member`.
    case member = 4
    /// The target is the user after whom the page begins. Body: `with_member`, `limit`.
    case listMembers = 5
    /// In the guild.
    case listActive = 6
    /// Archived threads of a channel. Body: `before`, `limit`.
    case listPublic = 7
    case listPrivate = 8
    case listJoined = 9
    /// From the thread, which has checked the sender: a message is waiting.
    case reopen = 10
    /// From the thread: the caller has written. Body: the ids of the mentioned users.
    case gather = 11
    /// In the guild, from its timer.
    case archiveIdle = 12
    /// In a post. The target is the reply, which the edge has found there; without one the mark is removed.
    case setAnswer = 13
    /// In a post: the target has been deleted, and so cannot be the answer.
    case forgetAnswer = 14
    /// From retention, which has found it empty. Answered with a `DeletedCount`.
    case expire = 15

    package var isRead: Bool {
        switch self {
        case .member, .listMembers, .listActive, .listPublic, .listPrivate, .listJoined: true
        case .start, .addMember, .removeMember, .reopen, .gather, .archiveIdle, .setAnswer, .forgetAnswer, .expire:
            false
        }
    }
}

extension APIError {
    /// That holds even after the thread is deleted.
    public static let threadExists = APIError(
        status: 400, code: 160004, message: "A thread has already been created for this message")
    package static let threadArchived = APIError(status: 400, code: 50083, message: "Thread is archived")
    package static let threadLocked = APIError(status: 403, code: 160005, message: "Thread is locked")
    package static let threadFull = APIError(
        status: 400, code: 30033, message: "Maximum number of thread participants reached")
}
