/// Distinct objects in the order of their arrival. Any of them leaves in amortized constant time, so that a crowd leaves in linear time.
struct ObjectList<Element: AnyObject>: Sequence {
    /// Up to this many slots are searched, and need no table.
    private static var searchLimit: Int { 32 }

    /// Nil where one has left. At most half are.
    private var slots: [Element?] = []
    /// Filled only above `searchLimit`.
    private var positions: [ObjectIdentifier: Int] = [:]
    private(set) var count = 0

    var isEmpty: Bool { count == 0 }

    mutating func append(_ element: Element) {
        slots.append(element)
        count += 1
        if positions.isEmpty { index() } else { positions[ObjectIdentifier(element)] = slots.count - 1 }
    }

    mutating func remove(_ element: Element) {
        let position =
            positions.isEmpty
            ? slots.firstIndex { $0 === element } : positions.removeValue(forKey: ObjectIdentifier(element))
        guard let position else { return }
        slots[position] = nil
        count -= 1
        guard count * 2 < slots.count else { return }
        (slots, positions) = (slots.filter { $0 != nil }, [:])
        index()
    }

    private mutating func index() {
        guard slots.count > Self.searchLimit else { return }
        for case (let position, let element?) in slots.enumerated() { positions[ObjectIdentifier(element)] = position }
    }

    /// Goes through those that were there when it began.
    struct Iterator: IteratorProtocol {
        fileprivate var slots: IndexingIterator<[Element?]>

        mutating func next() -> Element? {
            while let slot = slots.next() { if let slot { return slot } }
            return nil
        }
    }

    func makeIterator() -> Iterator { Iterator(slots: slots.makeIterator()) }
}
