/// Builds a `tsvector` in Postgres's binary format, which it reads far faster than the text form.
struct TextVector {
    /// Postgres keeps no more positions of one term.
    private static let positionLimit = 256

    private struct Term {
        let text: String
        /// The position times four, plus the weight. So it sorts as Postgres needs it. A tag has 0.
        let place: UInt16
        /// The first eight bytes of the text. They decide most comparisons, and far faster than the text does.
        private var head: UInt64 = 0

        init(_ text: String, place: UInt16) {
            (self.text, self.place) = (text, place)
            for (index, byte) in zip(0..<8, text.utf8) { head |= UInt64(byte) << (56 - 8 * index) }
        }

        func hasSameText(as other: Term) -> Bool { head == other.head && text.utf8.elementsEqual(other.text.utf8) }

        func precedes(_ other: Term) -> Bool {
            guard head == other.head else { return head < other.head }
            return hasSameText(as: other) ? place < other.place : text.utf8.lexicographicallyPrecedes(other.text.utf8)
        }
    }

    private var terms: [Term]

    /// - Parameter tags: terms without a position.
    init(tags: [String]) { terms = tags.map { Term($0, place: 0) } }

    /// - Parameters:
    ///   - position: from 1 to 16,383.
    ///   - weight: from 0 for `D` to 3 for `A`. Of several at one position, the highest stays.
    mutating func append(_ term: String, at position: Int, weight: UInt16) {
        terms.append(Term(term, place: UInt16(position) << 2 | weight))
    }

    /// The number of terms, and for each its bytes, a zero, the number of its positions, and those with their weights in the top bits.
    var bytes: [UInt8] {
        let sorted = terms.sorted { $0.precedes($1) }
        var (bytes, places, count) = ([UInt8](repeating: 0, count: 4), [UInt16](), 0)
        bytes.reserveCapacity(16 * sorted.count)
        func append(_ number: UInt16) {
            bytes.append(UInt8(number >> 8))
            bytes.append(UInt8(number & 0xFF))
        }
        for (index, term) in sorted.enumerated() {
            if places.last.map({ $0 >> 2 }) == term.place >> 2 { places.removeLast() }
            if term.place > 0, places.count < Self.positionLimit { places.append(term.place) }
            if index + 1 < sorted.count, sorted[index + 1].hasSameText(as: term) { continue }
            bytes += term.text.utf8
            bytes.append(0)
            append(UInt16(places.count))
            for place in places { append(place << 14 | place >> 2) }
            places.removeAll(keepingCapacity: true)
            count += 1
        }
        for index in 0..<4 { bytes[index] = UInt8(truncatingIfNeeded: count >> (24 - 8 * index)) }
        return bytes
    }
}
