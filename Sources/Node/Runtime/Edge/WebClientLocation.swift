import FluxAPI
import FluxConfiguration
import Foundation
import Logging

/// Where a node finds the web client that it serves.
package struct WebClientLocation {
    /// The configured location; nil if none is set.
    let configured: String?
    /// Where the program lies; links are followed.
    var program = Executable.path
    /// Where the program was started.
    var workingDirectory = FileManager.default.currentDirectoryPath

    package init(_ settings: NodeConfiguration.Web) { configured = settings.directory }

    /// The places that are looked at while none is configured, the best first: that of an installation, then those of a
    /// checkout.
    package var candidates: [String] {
        let parts = program.split(separator: "/")
        let checkout = parts.lastIndex(of: ".build").map { "/" + parts[..<$0].joined(separator: "/") }
        return ["/" + parts.dropLast(2).joined(separator: "/") + "/share/flux/web"]
            + [checkout, workingDirectory].compactMap { $0.map { $0 + "/web/dist" } }
    }

    /// Reads the client. A node works without one, unless it was told where one is.
    func read(publicOrigin: String, logger: Logger) throws(CommandFailure) -> WebClient {
        do throws(WebClientError) {
            if let directory = configured ?? candidates.first(where: WebClient.isBuild) {
                return try WebClient.read(directory, publicOrigin: publicOrigin)
            }
            logger.notice("no web client found", metadata: ["searched": "\(candidates.joined(separator: ", "))"])
        } catch {
            if configured != nil { throw CommandFailure(.configuration, "web.directory: \(error)") }
            logger.error("the web client is not served", metadata: ["error": "\(error)"])
        }
        return .none(publicOrigin: publicOrigin)
    }
}
