import FluxCore

/// Reads the arguments of a handler's call. They come from the worker, so nothing about them is trusted.
struct CallArguments {
    private let json: JSON

    init(_ json: JSON) { self.json = json }

    /// Nil for null too.
    subscript(name: String) -> JSON? { json[name].flatMap { $0.isNull ? .none : $0 } }

    func text(_ name: String, or fallback: String? = nil, bytes: Int = PluginLimits.keyBytes) throws(CallFailure)
        -> String
    {
        guard let text = self[name].map(\.stringValue) ?? fallback, text.utf8.count <= bytes, !text.utf8.contains(0)
        else { throw CallFailure("\(name) must be a text of at most \(bytes) bytes") }
        return text
    }

    /// A fraction is rounded up.
    func number(_ name: String, or fallback: Double? = nil, in range: ClosedRange<Int>) throws(CallFailure) -> Int {
        guard let given = self[name].map(\.doubleValue) ?? fallback, let number = Int(exactly: given.rounded(.up)),
            range.contains(number)
        else { throw CallFailure("\(name) must be a number from \(range.lowerBound) to \(range.upperBound)") }
        return number
    }

    func pageSize() throws(CallFailure) -> Int {
        try number("limit", or: Double(PluginLimits.pageSize), in: 1...PluginLimits.pageSize)
    }

    /// 0 stands for the guild.
    func user() throws(CallFailure) -> UserID {
        guard let given = self["user"] else { return UserID(0) }
        guard let id = given.snowflakeValue else { throw CallFailure("user_id must be the id of a user") }
        return id
    }

    func valueKey() throws(CallFailure) -> ValueKey { ValueKey(userID: try user(), name: try text("key")) }

    func timerKey() throws(CallFailure) -> TimerKey { TimerKey(name: try text("name"), key: try text("key", or: "")) }

    func value(_ name: String) throws(CallFailure) -> StoredValue {
        let value = StoredValue(self[name] ?? .null)
        guard value.bytes.count <= PluginLimits.valueBytes else {
            throw CallFailure("\(name) must have at most \(PluginLimits.valueBytes >> 10) KiB as JSON")
        }
        return value
    }

    func timer(at now: Timestamp) throws(CallFailure) -> PluginTimer {
        let repeats = self["repeats"]?.boolValue == true
        let seconds = Int64(try number("seconds", in: (repeats ? 1 : 0)...PluginLimits.timerSeconds))
        return PluginTimer(
            userID: try user(), due: now.adding(seconds: seconds), every: repeats ? seconds : nil,
            data: try value("data"))
    }
}
