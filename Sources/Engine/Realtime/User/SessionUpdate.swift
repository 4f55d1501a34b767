import FluxCluster
import FluxCommands
import FluxCore

/// A change in a session's state, reported to its User actor.
struct SessionUpdate: Equatable {
    enum News: Equatable {
        /// Op 3.
        case presence(SessionPresence)
        /// It waits for its client longer than a user counts as online without one.
        case absent
        /// Its client is back.
        case returned
        case ended
    }

    var session: SessionKey
    /// Where the session lives, once it has left the node that its id names.
    var home: SessionHome?
    var news: News
    var reference: SessionReference?
}

extension SessionUpdate: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case presence = 1
        case absent, returned, ended
    }

    func encode(to writer: inout WireWriter) {
        writer.unsigned(session.rawValue)
        writer.optional(home)
        switch news {
        case .presence(let presence): writer.variant(Tag.presence, presence)
        case .absent: writer.variant(Tag.absent)
        case .returned: writer.variant(Tag.returned)
        case .ended: writer.variant(Tag.ended)
        }
        writer.optional(reference)
    }

    init(from reader: inout WireReader) throws(WireError) {
        let session = SessionKey(rawValue: try reader.unsigned())
        let home = try reader.optional(SessionHome.self)
        let news: News
        switch try reader.numbered() as Tag {
        case .presence: news = .presence(try reader.value())
        case .absent: news = .absent
        case .returned: news = .returned
        case .ended: news = .ended
        }
        self.init(session: session, home: home, news: news)
        reference = try reader.optional()
    }
}

extension SessionPresence: WireField {
    public func encode(to writer: inout WireWriter) {
        writer.string(status.rawValue)
        writer.list(activities.map(\.json))
    }

    public init(from reader: inout WireReader) throws(WireError) {
        guard let status = PresenceStatus(rawValue: try reader.string()) else { throw .malformed("no such status") }
        let activities = try reader.list(of: JSON.self)
        self.init(status: status, activities: activities.compactMap(Activity.init(stored:)))
    }
}

extension Activity {
    /// Reads `json` back, with the time it was first seen at.
    init?(stored json: JSON) {
        let moment =
            json["created_at"]?.intValue.map { Timestamp(milliseconds: Int64($0)) } ?? Timestamp(microseconds: 0)
        self.init(json: json, now: moment)
    }
}
