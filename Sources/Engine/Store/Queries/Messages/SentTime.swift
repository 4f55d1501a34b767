/// When a message was sent, in SQL, for queries that select by the time in an id.
enum SentTime {
    /// The first key of `messages.extras`, if the message was sent before the time in its id.
    static let key = "sent_at"

    /// A condition on a row of `messages`. It leaves out a message that was sent before `time`, although its id is of a later time.
    static func isNotBefore(_ time: String) -> String {
        let prefix = "{\"\(key)\":\""
        let length = prefix.utf8.count
        return """
            CASE WHEN substring(extras FOR \(length)) = '\(prefix)'::bytea
                THEN encode(substring(extras FROM \(length + 1) FOR 32), 'escape')::timestamptz >= \(time) ELSE true END
            """
    }
}
