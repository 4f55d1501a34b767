extension RandomAccessCollection where Index == Int {
    /// The first index whose element passes, by binary search; `endIndex` if none does. Those that fail must all come first.
    @inlinable
    package func partitionPoint(where passes: (Element) -> Bool) -> Int {
        var (low, high) = (startIndex, endIndex)
        while low < high {
            let middle = (low + high) / 2
            if passes(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
