/// The minters of one run of a node, and what must be reserved for them. All times are milliseconds since 1970.
///
/// The main minter follows the clock. A guild whose ids are far ahead of it, because a clock was once wrong, needs still higher ones (I2).
/// Those come from blocks of spare worker ids, so that they do not move any other guild's ids.
///
/// A reservation lasts an hour plus ten times the node's uptime, up to 30 days, and is extended when ten minutes are
/// left. The next user of that worker id begins after the reserved time, so not even the id of a retracted message
/// returns. After a crash the node borrows a spare worker id, so that its ids still show the current time. They run
/// ahead only if all 1,023 are taken. A message whose id is over five minutes ahead of the clock stores its true time
/// separately.
package struct MinterSet: Sendable {
    /// Ids that are no further ahead than this count as current. A node can also mint for at least this long without Postgres.
    package static let margin: Int64 = 5 * 60 * 1000
    /// The length of a block. It holds four million ids.
    package static let blockLength: Int64 = 1_000

    /// What has to be committed.
    package enum Reservation: Sendable, Equatable {
        /// The main minter's worker id, up to this time.
        case extend(upTo: Int64)
        /// Another worker id for the main minter, which is ahead of the clock and cannot go back.
        case replace(upTo: Int64)
        /// A block that begins between these times.
        case block(ClosedRange<Int64>)
    }

    package private(set) var main: SnowflakeMinter
    private var blocks: [SnowflakeMinter] = []

    package init(_ main: SnowflakeMinter) { self.main = main }

    /// How far ahead a node reserves. It grows with the uptime, so a node that keeps running commits a few times a year.
    /// A crash blocks the worker id for that long, and there are a thousand.
    package static func reservation(uptime: Int64) -> Int64 { 12 * margin + min(10 * uptime, 30 * 86_400_000) }

    /// A new id, greater than `floor`. Nil if none is reserved.
    package mutating func mint(at now: Int64, above floor: Snowflake? = nil) -> Snowflake? {
        if let floor, Self.isAhead(floor, at: now), let index = nearestBlock(above: floor) {
            return blocks[index].mint(atMilliseconds: now, above: floor)
        }
        return main.mint(atMilliseconds: now, above: floor)
    }

    /// What the main minter needs now, if anything.
    package func upkeep(at now: Int64, uptime: Int64) -> Reservation? {
        let end = now + Self.reservation(uptime: uptime)
        // A reservation that reaches too far was made by a clock that has gone back since.
        if main.unusedFromMilliseconds > now + 2 * Self.margin || main.highWaterMilliseconds > end + Self.margin {
            return .replace(upTo: end)
        }
        return main.highWaterMilliseconds < now + 2 * Self.margin ? .extend(upTo: end) : nil
    }

    /// What is needed before ids above `floor` can be minted, if anything.
    package func reservation(above floor: Snowflake, at now: Int64, uptime: Int64) -> Reservation? {
        guard Self.isAhead(floor, at: now) else {
            return main.hasRoom(above: floor) ? nil : .extend(upTo: now + Self.reservation(uptime: uptime))
        }
        // Guilds that are about as far ahead share a block, so that few worker ids are used up.
        let start = floor.timestampMilliseconds
        let latest = start + Self.margin
        if let index = nearestBlock(above: floor), blocks[index].unusedFromMilliseconds <= latest { return nil }
        return .block(start...latest)
    }

    /// Takes in a reservation that was committed, as a minter of all that it covers.
    package mutating func reserved(_ reservation: Reservation, _ minter: SnowflakeMinter, at now: Int64) {
        switch reservation {
        case .extend: main.highWaterMilliseconds = max(main.highWaterMilliseconds, minter.highWaterMilliseconds)
        case .block: blocks.append(minter)
        case .replace:
            // The guilds that it has served go on with it.
            blocks.append(main)
            main = minter
        }
        blocks.removeAll { $0.highWaterMilliseconds < now || !$0.hasRoom }
    }

    package static func isAhead(_ id: Snowflake, at now: Int64) -> Bool { id.timestampMilliseconds > now + margin }

    private func nearestBlock(above floor: Snowflake) -> Int? {
        blocks.indices.filter { blocks[$0].hasRoom && blocks[$0].hasRoom(above: floor) }
            .min { blocks[$0].unusedFromMilliseconds < blocks[$1].unusedFromMilliseconds }
    }
}

extension SnowflakeMinter {
    fileprivate var hasRoom: Bool { hasRoom(above: .lowest(atMilliseconds: unusedFromMilliseconds)) }
}
