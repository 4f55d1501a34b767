/// Where code begins and ends in a text: a run of backticks is closed by the next run of the same length.
struct CodeSpans {
    private var ends: [Int: Int] = [:]

    init(_ text: [UInt8]) {
        // From the back, so that the next run of each length is at hand: one pass, whatever the text.
        var nextOfLength: [Int: Int] = [:]
        var index = text.count
        while index > 0 {
            guard text[index - 1] == UInt8(ascii: "`") else {
                index -= 1
                continue
            }
            let stop = index
            while index > 0, text[index - 1] == UInt8(ascii: "`") { index -= 1 }
            let length = stop - index
            ends[index] = nextOfLength[length] ?? stop
            nextOfLength[length] = stop
        }
    }

    /// The index behind the code that the run of backticks at `index` opens, or behind the run if nothing closes it.
    func end(ofRunAt index: Int) -> Int {
        ends[index] ?? index + 1
    }
}
