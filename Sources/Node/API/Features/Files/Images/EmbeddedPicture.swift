import CEmbedded

/// A PNG file in `Sources/C/CEmbedded/pictures`, which is a part of the program.
package struct EmbeddedPicture: Sendable, ExpressibleByStringLiteral {
    /// Without the extension.
    package let name: String

    package init(_ name: String) { self.name = name }
    package init(stringLiteral name: String) { self.name = name }

    /// Empty if there is no such file.
    package var bytes: [UInt8] {
        let file = flux_picture(name)
        // Safe: the file has that many bytes, and lasts as long as the process.
        return Array(UnsafeBufferPointer(start: file.start, count: file.count))
    }
}
