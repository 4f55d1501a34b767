extension Array {
    /// Splits it in order into parts that cost at most `limit`. An element that costs more is a part by itself.
    func chunks(upTo limit: Int, cost: (Element) -> Int) -> [ArraySlice<Element>] {
        var chunks: [ArraySlice<Element>] = []
        var (start, sum) = (0, 0)
        for (index, element) in enumerated() {
            let size = cost(element)
            if sum + size > limit, index > start {
                chunks.append(self[start..<index])
                (start, sum) = (index, 0)
            }
            sum += size
        }
        if start < count { chunks.append(self[start...]) }
        return chunks
    }
}
