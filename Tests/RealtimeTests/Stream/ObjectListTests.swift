import Testing

@testable import FluxRealtime

@Suite struct ObjectListTests {
    private final class Item {}

    @Test(arguments: [5, 33, 200]) func itKeepsTheOrderOfAnArray(size: Int) {
        let items = (0..<size).map { _ in Item() }
        var (list, expected) = (ObjectList<Item>(), [Item]())
        for step in 0..<6 * size {
            // Fills, empties and fills again, each time in another order.
            let item = items[(step * [1, 7, 13][step / size % 3] + step / 3) % size]
            if step / size % 2 == 1 {
                list.remove(item)
                expected.removeAll { $0 === item }
            } else if !expected.contains(where: { $0 === item }) {
                list.append(item)
                expected.append(item)
            }
            #expect(list.count == expected.count && list.elementsEqual(expected, by: ===))
        }
    }
}
