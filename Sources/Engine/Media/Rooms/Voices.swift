/// The microphones that a room hears. Their number is limited, so that the cost of a full room grows with its size, and not with the square.
///
/// A microphone keeps its place until a louder one needs it. That is decided for the packet at hand, so no first syllable is lost.
struct Voices {
    /// The decibels by which a voice must be louder than another to replace it, so that equal ones do not take turns.
    private static let margin = 3

    private var heard: [Inlet] = []

    /// Gives a microphone that has no place a free one, or that of the quietest.
    mutating func admit(_ inlet: Inlet, at now: Microseconds) {
        if heard.count == MediaLimits.voices {
            var quietest = (index: 0, rank: Int.max)
            for index in heard.indices {
                let rank = heard[index].rank(at: now)
                if rank < quietest.rank { quietest = (index, rank) }
            }
            guard inlet.rank(at: now) > quietest.rank + Self.margin else { return }
            heard.remove(at: quietest.index).needsPlace = true
        }
        heard.append(inlet)
        inlet.needsPlace = false
    }

    mutating func remove(_ feed: Feed) { heard.removeAll { $0.feed === feed } }
}
