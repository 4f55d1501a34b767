import FluxCore

/// Derives ids from Slack's, so that a second import finds the same ones.
struct SlackIdentifiers {
    /// Of the workspace.
    let seed: String

    private func hash(_ name: String) -> UInt64 {
        var hash = StableHash()
        hash.add("\(seed)/\(name)".utf8)
        return hash.value
    }

    /// For a workspace, a person, a channel or an emoji. Its time lies in 2015 or 2016.
    func id(_ name: String) -> Snowflake { Snowflake(hash(name) >> 7 | 1 << 57) }

    /// For a message. Its time and order are those of `ts`, to the microsecond. What is older than 2015, where ids begin, keeps only its order.
    /// - Parameter place: its channel, so that equal times in two channels differ.
    func id(ts: String, in place: String) -> MessageID? {
        guard let microseconds = Self.microseconds(ts) else { return nil }
        let sinceEpoch = microseconds / 1_000 - Snowflake.discordEpochMilliseconds
        guard sinceEpoch >= 1 << 30 else { return MessageID(UInt64(microseconds) + 1) }
        return MessageID(UInt64(sinceEpoch) << 22 | UInt64(microseconds % 1_000) << 12 | hash(place) & 0xFFF)
    }

    /// Reads `1785747660.000200` without rounding.
    static func microseconds(_ ts: String) -> Int64? {
        let parts = ts.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).map(Substring.init)
        guard (1...2).contains(parts.count), let seconds = UInt32(parts[0]), seconds < 3_600_000_000,
            let fraction = UInt32((parts.dropFirst().joined() + "000000").prefix(6))
        else { return nil }
        return Int64(seconds) * 1_000_000 + Int64(fraction)
    }
}
