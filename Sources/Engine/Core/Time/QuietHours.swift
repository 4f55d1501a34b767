/// The time of each day in which only chosen people may notify a person: the setting `quiet_hours` (docs/api/push.md).
///
/// It goes by what the zone's clocks show, so a night is an hour shorter or longer when daylight saving time begins or ends.
package struct QuietHours: Sendable {
    package static let key = "quiet_hours"
    /// The most people who may break it.
    package static let allowedLimit = 100

    /// Minutes since midnight. The end is not included, and is on the next day if it is the lower.
    private let start, end: Int64
    private let zone: ZoneOffsets
    package let allowed: [UserID]

    /// Reads the setting's object. Nil if the reader has refused it.
    package init?(_ reader: inout BodyReader) {
        let (start, end) = (Self.minutes("start", &reader), Self.minutes("end", &reader))
        let name = reader.require("time_zone", reader.string("time_zone", length: 1...64))
        let zone = name.flatMap { ZoneOffsets(named: $0) }
        if name != nil, zone == nil {
            reader.refuse(
                "time_zone", code: "BASE_TYPE_CHOICES", message: "Must be a time zone, such as Europe/Berlin.")
        }
        allowed = reader.snowflakes("allowed_user_ids", count: 0...Self.allowedLimit).value ?? []
        guard let start, let end, let zone else { return nil }
        guard start != end else {
            reader.refuse("end", code: "BASE_TYPE_INVALID", message: "Must differ from the start.")
            return nil
        }
        (self.start, self.end, self.zone) = (start, end, zone)
    }

    /// Nil if a person's settings have none.
    package init?(in settings: JSON) {
        var reader = BodyReader(settings[Self.key] ?? .null)
        self.init(&reader)
    }

    package func includes(_ moment: Timestamp) -> Bool {
        let (_, seconds) = Timestamp.floorDivide(zone.localTime(at: moment), by: 86_400)
        let (hasBegun, hasEnded) = (seconds >= start * 60, seconds >= end * 60)
        return start < end ? hasBegun && !hasEnded : hasBegun || !hasEnded
    }

    private static func minutes(_ key: String, _ reader: inout BodyReader) -> Int64? {
        guard let text = reader.require(key, reader.string(key, length: 5...5)) else { return nil }
        let parts = text.split(separator: ":").filter { $0.count == 2 && $0.allSatisfy(\.isNumber) }.compactMap {
            Int64($0)
        }
        guard parts.count == 2, parts[0] < 24, parts[1] < 60 else {
            reader.refuse(key, code: "BASE_TYPE_INVALID", message: "Must be a time of day, such as 22:30.")
            return nil
        }
        return parts[0] * 60 + parts[1]
    }
}
