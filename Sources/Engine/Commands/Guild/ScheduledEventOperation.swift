import FluxCluster
import FluxCore

/// An operation on a guild's scheduled events (docs/api/events.md). The raw value is its number between nodes.
public enum ScheduledEventOperation: UInt8, Sendable, CaseIterable {
    /// Body: `with_user_count`.
    case list = 1
    /// Body: `with_user_count`.
    case get
    /// Body: the event.
    case create
    /// Body: the partial event.
    case update
    case delete
    /// Body: the exception. Without an id it makes one.
    case setException
    case deleteException
    case addInterest
    case removeInterest
    /// Of an event or an exception. Body: `limit`, `before`, `after`, `with_member`.
    case users
    /// Body: a list of exceptions' ids.
    case countUsers
    /// One event or all, finished ones too. Body: `interested`. Reply: a list of `CalendarFile.Entry`.
    case calendar
    /// Does what is due. No permission is checked. Body: `now`, by Postgres's clock.
    case advance

    static let since = WireVersion(rawValue: 8)

    var isRead: Bool { [.list, .get, .users, .countUsers, .calendar].contains(self) }
}
