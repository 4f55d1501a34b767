import Foundation

/// A picture's colours and rough shapes in about 25 bytes, from which clients paint a placeholder until the picture is there.
///
/// The format is Evan Wallace's ThumbHash (https://evanw.github.io/thumbhash/): brightness, two differences of colours and, where
/// there is transparency, alpha, each as the lowest frequencies of its cosine transform. The constant parts and the largest
/// amplitudes stand in front, the other terms follow in four bits each.
enum ThumbHash {
    /// The longest side of a picture that is hashed.
    static let side = 100

    /// The lowest frequencies of one quantity.
    private struct Channel {
        /// Its mean.
        let constant: Double
        /// The largest of the other terms.
        let scale: Double
        /// The other terms, each from 0 to 1, where a half is none.
        let terms: [Double]

        /// - Parameter values: `width` × `height` of them, row by row. `across` and `down` say how many frequencies are taken; of
        ///   those only the ones in the corner of the low ones.
        init(_ values: [Double], width: Int, height: Int, across: Int, down: Int) {
            var constant = 0.0
            var terms: [Double] = []
            let columns = (0..<across).map { Self.wave($0, over: width) }
            for frequency in 0..<down {
                let row = Self.wave(frequency, over: height)
                for column in 0..<across where column * down < across * (down - frequency) {
                    var sum = 0.0
                    for y in 0..<height {
                        var line = 0.0
                        for x in 0..<width { line += values[y * width + x] * columns[column][x] }
                        sum += line * row[y]
                    }
                    let term = sum / Double(width * height)
                    if frequency == 0, column == 0 { constant = term } else { terms.append(term) }
                }
            }
            let scale = terms.reduce(0) { max($0, abs($1)) }
            self.constant = constant
            self.scale = scale
            self.terms = scale > 0 ? terms.map { 0.5 + 0.5 * $0 / scale } : terms
        }

        private static func wave(_ frequency: Int, over length: Int) -> [Double] {
            (0..<length).map { cos(.pi / Double(length) * Double(frequency) * (Double($0) + 0.5)) }
        }
    }

    /// - Parameter bytes: four for each pixel (red, green, blue, alpha), row by row from the top.
    static func encode(_ bytes: [UInt8], width: Int, height: Int) -> [UInt8] {
        let pixels = (0..<width * height).map { index in
            (0..<4).map { Double(bytes[index * 4 + $0]) / 255 }
        }
        // Where the picture is transparent its mean colour is seen.
        let opacity = pixels.reduce(0) { $0 + $1[3] }
        let mean = (0..<3).map { color in
            opacity > 0 ? pixels.reduce(0) { $0 + $1[color] * $1[3] } / opacity : 0
        }
        let colors = pixels.map { pixel in (0..<3).map { mean[$0] * (1 - pixel[3]) + pixel[$0] * pixel[3] } }
        let isTransparent = opacity < Double(width * height)

        func channel(_ values: [Double], _ across: Int, _ down: Int) -> Channel {
            Channel(values, width: width, height: height, across: across, down: down)
        }
        // Alpha takes room from brightness. The shorter side has fewer frequencies, which tells the proportions as well.
        let most = isTransparent ? 5.0 : 7.0
        let longest = Double(max(width, height))
        let across = max(1, Int((most * Double(width) / longest).rounded()))
        let down = max(1, Int((most * Double(height) / longest).rounded()))
        let light = channel(colors.map { ($0[0] + $0[1] + $0[2]) / 3 }, max(3, across), max(3, down))
        let yellowBlue = channel(colors.map { ($0[0] + $0[1]) / 2 - $0[2] }, 3, 3)
        let redGreen = channel(colors.map { $0[0] - $0[1] }, 3, 3)
        let alpha = isTransparent ? channel(pixels.map { $0[3] }, 5, 5) : nil

        let isLandscape = width > height
        var bits = Bits()
        bits.append(light.constant, 6)
        bits.append(0.5 + 0.5 * yellowBlue.constant, 6)
        bits.append(0.5 + 0.5 * redGreen.constant, 6)
        bits.append(light.scale, 5)
        bits.append(isTransparent ? 1 : 0, 1)
        bits.append(Double(isLandscape ? down : across) / 7, 3)
        bits.append(yellowBlue.scale, 6)
        bits.append(redGreen.scale, 6)
        bits.append(isLandscape ? 1 : 0, 1)
        if let alpha {
            bits.append(alpha.constant, 4)
            bits.append(alpha.scale, 4)
        }
        for channel in [light, yellowBlue, redGreen, alpha].compactMap(\.self) {
            for term in channel.terms { bits.append(term, 4) }
        }
        return bits.bytes
    }

    /// Parts of bytes, the lowest bits first.
    private struct Bits {
        private(set) var bytes: [UInt8] = []
        private var count = 0

        /// Appends a share from 0 to 1 as a number of so many bits.
        mutating func append(_ share: Double, _ width: Int) {
            let number = Int((min(max(share, 0), 1) * Double(1 << width - 1)).rounded())
            for bit in 0..<width {
                if count % 8 == 0 { bytes.append(0) }
                if number >> bit & 1 == 1 { bytes[bytes.count - 1] |= 1 << (count % 8) }
                count += 1
            }
        }
    }
}
