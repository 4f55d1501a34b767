extension BodyReader {
    /// The time of a reminder or a scheduled message: after `now`, by at most 366 days.
    package mutating func dueTime(_ key: String, after now: Timestamp) -> BodyField<Timestamp> {
        let field = timestamp(key)
        guard let time = field.value, time <= now || time > now.adding(seconds: 366 * 86_400) else { return field }
        refuse(key, code: "DATE_TIME_OUT_OF_RANGE", message: "Must be in the future, and at most 366 days away.")
        return .absent
    }
}
