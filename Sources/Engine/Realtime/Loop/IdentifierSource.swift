import FluxCore
import NIOConcurrencyHelpers

/// Mints the node's ids. One per node, so that no two actors of it give out the same one.
public final class IdentifierSource: Sendable {
    /// Nil once it is closed.
    private let minter: NIOLockedValueBox<SnowflakeMinter?>

    public init(_ minter: SnowflakeMinter) { self.minter = NIOLockedValueBox(minter) }

    /// A new id, greater than `floor` and than all minted before.
    /// - Throws: `APIError.notCommitted` at the reserved high-water, until the node has reserved more.
    public func next(above floor: Snowflake? = nil) throws(APIError) -> Snowflake {
        let now = Timestamp.now().milliseconds
        guard let id = minter.withLockedValue({ $0?.mint(atMilliseconds: now, above: floor) }) else {
            throw .notCommitted
        }
        return id
    }

    /// Whether ids greater than `floor` can be minted without a further reservation.
    public func hasRoom(above floor: Snowflake) -> Bool {
        minter.withLockedValue { $0?.hasRoom(above: floor) ?? false }
    }

    /// The node's row reserves ids up to here: milliseconds since 1970.
    public func raiseHighWater(to milliseconds: Int64) {
        minter.withLockedValue {
            if let known = $0?.highWaterMilliseconds { $0?.highWaterMilliseconds = max(known, milliseconds) }
        }
    }

    /// Mints no more ids. - Returns: the time from which the reservation is unused; nil if it was closed before.
    public func close() -> Int64? { minter.withLockedValue { $0.take()?.unusedFromMilliseconds } }
}
