import FluxCore
import FluxOutgoing
import FluxPictures
import NIOCore

extension WebClient {
    private static let manifest = "/manifest.webmanifest"
    private static let iconByteLimit = 1 << 20

    /// Sets the name and the icon under which browsers install the client. Blocks.
    /// - Parameter name: nil for the server's domain, if it has one.
    package mutating func setApp(name: String?, iconPath: String?, publicOrigin: String) throws(WebClientError) {
        let domain = WebAddress(publicOrigin).map(\.host).flatMap {
            $0.contains(".") && $0.last?.isLetter == true ? $0 : nil
        }
        var changes: JSON = [:]
        if let name = name ?? domain { changes = ["name": .string(name), "short_name": .string(name)] }
        if let iconPath {
            guard let bytes = try? Self.content(of: iconPath, atMost: Self.iconByteLimit),
                let image = ImageHeader(Array(buffer: bytes)), image.format == .png, image.width == image.height,
                (192...1_024).contains(image.width)
            else {
                throw WebClientError(
                    description: "\(iconPath) must be a readable, square PNG of 192 to 1024 pixels and at most 1 MiB")
            }
            for path in ["/icon-192.png", "/icon-512.png", "/icon-apple.png"] { replace(path, with: bytes) }
            // Browsers update an installed icon only when its address changes.
            let version = WebFile.Form(coding: nil, bytes: bytes).tag.dropFirst().prefix(8)
            let icon: JSON = [
                "src": .string("/icon-512.png?\(version)"), "type": "image/png",
                "sizes": .string("\(image.width)x\(image.height)"),
            ]
            changes = changes.overlaid(with: ["icons": .array([icon])])
        }
        guard changes != [:], let built = files[Self.manifest]?.form(for: [:]),
            let parsed = try? JSON.parse(Array(buffer: built.bytes))
        else { return }
        replace(Self.manifest, with: ByteBuffer(bytes: parsed.overlaid(with: changes).encoded()))
    }

    private mutating func replace(_ path: String, with bytes: ByteBuffer) {
        files[path] = WebFile(path, in: [path: bytes])
    }
}
