/// A few fading notes for the demo's soundboard.
struct DemoSound {
    static let all = [
        DemoSound(name: "Dinner bell", emoji: "🔔", notes: [1_333, 1_333, 1_333]),
        DemoSound(name: "Cuckoo", emoji: "🐦", notes: [833, 667]),
        DemoSound(name: "Summit", emoji: "🎉", notes: [667, 833, 1_000, 1_333]),
    ]

    let name: String
    let emoji: String
    /// In Hz. They are rounded to multiples of 83⅓, the number of granules in a second.
    let notes: [Int]

    /// MPEG-1 Layer III, mono, at 48 kHz and 32 kbit/s. MP3 stores a spectrum, so a note is one value and needs no encoder.
    func mp3() -> [UInt8] {
        notes.flatMap { hertz in
            (0..<14).flatMap { Self.frame(pairsBelow: (hertz * 3 + 125) / 250, gain: 200 - 2 * $0) }
        }
    }

    /// 24 ms in two granules. Four steps of `gain` double the amplitude.
    private static func frame(pairsBelow: Int, gain: Int) -> [UInt8] {
        var (bytes, position) = ([UInt8](repeating: 0, count: 96), 0)
        func write(_ value: Int, bits: Int) {
            for bit in (0..<bits).reversed() {
                bytes[position / 8] |= UInt8(value >> bit & 1) << (7 - position % 8)
                position += 1
            }
        }
        write(0xFFFB_14C0, bits: 32)
        write(0, bits: 18)  // No bit reservoir, and no shared scale factors.
        for granule in 0..<2 {
            write(5, bits: 12)  // The length of its data.
            write(pairsBelow, bits: 9)
            write(gain - granule, bits: 8)
            write(1, bits: 30)  // Table 0 for the pairs, which makes them zeros, and table B for the rest.
        }
        for _ in 0..<2 { write(0b01110, bits: 5) }  // The values +1, 0, 0, 0.
        return bytes
    }
}
