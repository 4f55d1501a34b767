import FluxCore
import FluxSecurity
import NIOConcurrencyHelpers
import NIOCore

/// What the switchboards of a node share. Each has a thread of its own, and all have one port. Safe from every thread.
///
/// ICE usernames and SSRCs name their switchboard, so only the paths of browsers need a table.
///
/// A new room goes to the thread with the fewest seats. Only the first thread reads the sockets, so a slow room there
/// delays the others.
final class Shards: Sendable {
    /// The numbers behind the gauges.
    struct Load {
        var rooms = 0
        var participants = 0
        var incomingStreams = 0
        var outgoingStreams = 0
    }

    let count: Int
    /// The addresses that clients are told.
    let addresses = NIOLockedValueBox<[SocketAddress]>([])
    /// A room that has emptied may begin again on another switchboard.
    let formerPaths = NIOLockedValueBox(FormerPaths())
    /// A stopped encoder's packets may go to any switchboard.
    let closingAlerts = NIOLockedValueBox(ClosingAlerts())
    /// The offers that no check has followed, since they were last reported.
    let unreached = NIOLockedValueBox(0)
    private let owners = NIOLockedValueBox<[Path: Int]>([:])
    private let encoders = NIOLockedValueBox(0)
    private let loads: NIOLockedValueBox<[Load]>

    /// - Parameter count: 1 to 256.
    init(count: Int) {
        self.count = count
        loads = NIOLockedValueBox(Array(repeating: Load(), count: count))
    }

    /// Random, because it is all that a bot's first packet has to show. Some libraries read it as signed.
    func makeSSRC(for shard: Int) -> UInt32 { UInt32(Int.random(in: 1..<0x7FFF_FFFF / count) * count + shard) }

    func makeUsername(for shard: Int) -> String { Hexadecimal.encode([UInt8(shard)] + SecureRandom.bytes(8)) }

    /// False if another switchboard has the path.
    func claim(_ path: Path, for shard: Int) -> Bool {
        owners.withLockedValue { owners in
            if owners[path] == nil { owners[path] = shard }
            return owners[path] == shard
        }
    }

    func release(_ path: Path) { owners.withLockedValue { $0[path] = nil } }

    /// The switchboard of the browser that has shown its password on this path, and is still there.
    func owner(of path: Path) -> Int? { owners.withLockedValue { $0[path] } }

    /// The switchboard that a datagram is meant for. The first one gets those that name none.
    func shard(for datagram: ByteBuffer, on path: Path) -> Int {
        guard count > 1, let first: UInt8 = datagram.peekInteger() else { return 0 }
        if let ssrc = AddressDiscovery.ssrc(askingIn: datagram) { return Int(ssrc) % count }
        if let owner = owner(of: path) { return owner }
        guard first <= 3 else {
            return Int(datagram.getInteger(at: datagram.readerIndex + 8, as: UInt32.self) ?? 0) % count
        }
        return (STUNMessage(datagram).flatMap { UInt8($0.receiver.prefix(2), radix: 16) }.map(Int.init) ?? 0) % count
    }

    /// False if the node has too many.
    func addEncoder() -> Bool {
        encoders.withLockedValue { count in
            guard count < MediaLimits.encoders else { return false }
            count += 1
            return true
        }
    }

    func removeEncoder() { encoders.withLockedValue { $0 -= 1 } }

    /// The bytes that each encoder's cache may take.
    var cacheLimit: Int {
        min(MediaLimits.cacheBytes, MediaLimits.nodeCacheBytes / max(1, encoders.withLockedValue { $0 }))
    }

    /// Notes one switchboard's load, and records the sums.
    func record(_ load: Load, of shard: Int, in metrics: MediaMetrics) {
        loads.withLockedValue { loads in
            loads[shard] = load
            metrics.rooms.record(loads.reduce(0) { $0 + $1.rooms })
            metrics.participants.record(loads.reduce(0) { $0 + $1.participants })
            metrics.incomingStreams.record(loads.reduce(0) { $0 + $1.incomingStreams })
            metrics.outgoingStreams.record(loads.reduce(0) { $0 + $1.outgoingStreams })
        }
    }
}

/// Gives each new room to the switchboard with the fewest seats. A room stays there until its last seat is gone.
struct RoomPlacement {
    private var rooms: [ChannelID: (shard: Int, users: Set<UserID>)] = [:]
    private var seats: [Int]

    init(shards: Int) { seats = Array(repeating: 0, count: shards) }

    subscript(room: ChannelID) -> Int? { rooms[room]?.shard }

    mutating func add(_ seat: MediaSeat) -> Int {
        let shard = self[seat.room] ?? seats.indices.min { seats[$0] < seats[$1] } ?? 0
        if rooms[seat.room, default: (shard, [])].users.insert(seat.user).inserted { seats[shard] += 1 }
        return shard
    }

    /// - Returns: the switchboard that had the seat.
    mutating func remove(_ seat: MediaSeat) -> Int? {
        guard let shard = self[seat.room], rooms[seat.room]?.users.remove(seat.user) != nil else { return nil }
        seats[shard] -= 1
        if rooms[seat.room]?.users.isEmpty == true { rooms[seat.room] = nil }
        return shard
    }
}
