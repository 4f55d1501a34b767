import DequeModule
import FluxCore

/// Calls that have to wait before they leave. Some reach nobody now: the owner of their slot is not known, is not linked, or has just
/// given the slot away. Others wait because their order counts (``ActorCall/keepsOrder``) and an earlier one has to be answered first.
///
/// A pure state machine; one exists per loop and only that loop uses it. Guarantees:
/// - Calls to one actor stand in a line and leave it in the order in which they were made, whatever the order in which they came to
///   wait.
/// - Those whose order counts are also taken in that order, through every change of owner. An owner that has answered one takes
///   what follows as it comes, so nobody waits. Of one that has not, nobody knows whether it has heard yet that the slot is its own: it
///   may refuse a call and take the next. So one call goes ahead to it, and the others wait for that one's answer. What was
///   in flight when the owner changed is called back first.
/// - Bounded in calls and in bytes of their arguments: at a bound it takes no more.
/// - Each that waits has an end, at which it is given up.
///
/// Time is counted in ticks.
///
/// A loop holds at most 20,000 calls, or 64 MiB.
package struct StalledCalls<Element> {
    private struct Entry {
        let order: UInt64
        let bytes: Int
        let end: Int64
        let element: Element
    }

    private struct Line {
        /// In the order in which the calls were made.
        var entries: Deque<Entry> = []
        /// When the line is tried even if nothing is heard.
        var nextTry: Int64
    }

    private struct Departure {
        let order: UInt64
        let element: Element
    }

    private var lines: [ActorAddress: Line] = [:]
    /// Calls whose order counts that have left and have no answer yet, in the order in which they were made.
    private var inFlight: [ActorAddress: Deque<Departure>] = [:]
    /// Slots whose owner has answered such a call.
    private var answering = SlotSet()
    private let maximumCount: Int
    private let maximumBytes: Int
    /// How many wait.
    package private(set) var count = 0
    /// The size of their arguments together.
    package private(set) var bytes = 0

    /// Nobody waits.
    package init(maximumCount: Int, maximumBytes: Int) {
        self.maximumCount = maximumCount
        self.maximumBytes = maximumBytes
    }

    /// Whether nobody waits.
    package var isEmpty: Bool { lines.isEmpty }

    /// Whether calls to the actor wait, so that a later one has to wait behind them.
    package func holds(_ address: ActorAddress) -> Bool { lines[address] != nil }

    /// A call waits.
    /// - Parameters:
    ///   - order: grows with the calls as they are made.
    ///   - bytes: the size of its arguments.
    ///   - end: the tick at which it is given up.
    ///   - nextTry: the tick at which the line is tried again if this call is its first.
    /// - Returns: false, without effect, at a bound.
    package mutating func stall(
        _ element: Element, order: UInt64, bytes: Int, at address: ActorAddress, until end: Int64, nextTry: Int64
    ) -> Bool {
        guard count < maximumCount, self.bytes + bytes <= maximumBytes else { return false }
        var line = lines.removeValue(forKey: address) ?? Line(nextTry: nextTry)
        // Nearly always the last place: who comes out of turn was on its way when others began to wait.
        var place = line.entries.endIndex
        while place > 0, line.entries[place - 1].order > order { place -= 1 }
        if place == 0 { line.nextTry = nextTry }
        line.entries.insert(Entry(order: order, bytes: bytes, end: end, element: element), at: place)
        lines[address] = line
        count += 1
        self.bytes += bytes
        return true
    }

    /// A call has ended otherwise.
    package mutating func remove(order: UInt64, at address: ActorAddress) {
        guard let place = lines[address]?.entries.firstIndex(where: { $0.order == order }),
            let entry = lines[address]?.entries.remove(at: place)
        else { return }
        if lines[address]?.entries.isEmpty == true { lines[address] = nil }
        left(entry)
    }

    /// Takes out all calls to the actors that the condition holds for, in the order in which they were made; but none that waits
    /// for another one's answer.
    package mutating func take(where condition: (ActorAddress) -> Bool) -> [Element] {
        take(lines.keys.filter { condition($0) && !waitsForAnswer($0) })
    }

    /// Takes out the lines whose time has come to be tried again.
    package mutating func takeDue(at tick: Int64) -> [Element] {
        take(lines.compactMap { $0.value.nextTry <= tick && !waitsForAnswer($0.key) ? $0.key : nil })
    }

    /// Takes out the calls that have waited too long; the others go on waiting.
    package mutating func expire(at tick: Int64) -> [Element] {
        var over: [Entry] = []
        for (address, line) in lines where line.entries.contains(where: { $0.end <= tick }) {
            over.append(contentsOf: line.entries.filter { $0.end <= tick })
            let rest = line.entries.filter { $0.end > tick }
            lines[address] = rest.isEmpty ? nil : Line(entries: rest, nextTry: line.nextTry)
        }
        return out(over)
    }

    private mutating func take(_ addresses: [ActorAddress]) -> [Element] {
        out(addresses.flatMap { lines.removeValue(forKey: $0)?.entries ?? [] })
    }

    private mutating func out(_ entries: [Entry]) -> [Element] {
        for entry in entries { left(entry) }
        return entries.sorted { $0.order < $1.order }.map(\.element)
    }

    private mutating func left(_ entry: Entry) {
        count -= 1
        bytes -= entry.bytes
    }

    // MARK: Calls whose order counts

    /// Whether one has gone ahead to the actor, and a later one has to wait for its answer.
    package func waitsForAnswer(_ address: ActorAddress) -> Bool {
        inFlight[address] != nil && !answering.contains(address.slot)
    }

    /// One has left, behind those that left before.
    package mutating func left(_ element: Element, order: UInt64, to address: ActorAddress) {
        inFlight[address, default: []].append(Departure(order: order, element: element))
    }

    /// One has ended, wherever it was. - Parameter isAnswered: by the actor that it left for.
    /// - Returns: whether others in its slot may leave now that had to wait for the answer.
    package mutating func ended(order: UInt64, at address: ActorAddress, isAnswered: Bool) -> Bool {
        guard var departures = inFlight.removeValue(forKey: address) else { return false }
        let place = departures.firstIndex { $0.order == order }
        if let place { departures.remove(at: place) }
        if !departures.isEmpty { inFlight[address] = departures }
        guard place != nil, !answering.contains(address.slot) else { return false }
        if isAnswered { answering.insert(address.slot) }
        return !lines.isEmpty
    }

    /// One came back, as its owner does not have the slot or cannot be reached: those that are in flight to the actor leave again,
    /// with it. - Returns: all of them, in the order in which they were made.
    package mutating func callBack(from address: ActorAddress) -> [Element] {
        answering.remove(address.slot)
        return inFlight.removeValue(forKey: address)?.map(\.element) ?? []
    }

    /// These slots have other owners, or have them anew: what is in flight to the former ones leaves again.
    /// - Returns: all of it, in the order in which it was made.
    package mutating func callBack(from slots: Set<Slot>) -> [Element] {
        for slot in slots { answering.remove(slot) }
        let addresses = inFlight.keys.filter { slots.contains($0.slot) }
        let departures = addresses.flatMap { inFlight.removeValue(forKey: $0) ?? [] }
        return departures.sorted { $0.order < $1.order }.map(\.element)
    }
}
