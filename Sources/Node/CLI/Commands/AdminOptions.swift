import ArgumentParser
import FluxConfiguration
import FluxCore
import Foundation

/// Which node a command asks, and how it prints.
struct AdminOptions: ParsableArguments {
    /// A client of the admin port that an option or `FLUX_ADMIN` names, or else of this machine's node.
    static func client(of option: String?) throws -> AdminClient {
        let (options, environment) = (try ConfigurationOptions.parse([]), ProcessInfo.processInfo.environment)
        let variable = environment["FLUX_ADMIN"]?.normalized ?? ""
        if let named = option ?? (variable.isEmpty ? nil : variable) {
            return try AdminClient(named, near: try? Installation(configuration: options.load().configuration))
        }
        // The machine's other users have a token, and may not read the node's file.
        if let file = options.foundFile(), !FileManager.default.isReadableFile(atPath: file) {
            guard environment[AdminToken.variable]?.isEmpty == false else {
                throw CommandFailure(.configuration, "\(file) cannot be read; use sudo, or set \(AdminToken.variable)")
            }
            return try AdminClient(NodeConfiguration().adminListen.description)
        }
        let installation = Installation(configuration: try options.load().configuration)
        let address = installation.configuration.adminListen
        guard let own = address.port == 0 ? installation.card?.admin : address.description else {
            throw CommandFailure(.noNode, "no node runs in \(installation.dataDirectory)")
        }
        return try AdminClient(own, near: installation)
    }

    static let adminHelp = ArgumentHelp(
        "The node's admin port (or FLUX_ADMIN). Default: admin_listen of this machine's node, or 127.0.0.1:9400. "
            + "Anybody but root and the node's user on its machine needs FLUX_ADMIN_TOKEN.",
        valueName: "url")

    @Option(help: AdminOptions.adminHelp)
    var admin: String?

    @Flag(help: "Print one JSON object.")
    var json = false

    func client() throws -> AdminClient { try Self.client(of: admin) }

    /// Prints the answer: as it came, or as the lines that are made of it.
    func show(_ answer: JSON, _ lines: (JSON) -> [String]) {
        if json {
            print(String(decoding: answer.encoded(), as: UTF8.self))
        } else {
            for line in lines(answer) { print(line) }
        }
    }

    /// Says what to do with the answer, where it does not get into the file or program that the answer goes to.
    static func advise(_ lines: [String]) {
        FileHandle.standardError.write(Data(lines.map { $0 + "\n" }.joined().utf8))
    }
}

/// Columns of text, as wide as they have to be.
enum TextTable {
    /// A moment of the API to the second; - for none.
    static func moment(_ value: JSON?) -> String {
        guard let text = value?.stringValue else { return "-" }
        return text.prefix(19).replacing("T", with: " ") + " UTC"
    }

    static func lines(_ rows: [[String]]) -> [String] {
        let columns = rows.map(\.count).max() ?? 0
        let widths = (0..<columns).map { column in
            rows.map { column < $0.count ? $0[column].count : 0 }.max() ?? 0
        }
        return rows.map { row in
            let cells = zip(row, widths).map { $0 + String(repeating: " ", count: $1 - $0.count) }
            return String(cells.joined(separator: "  ").reversed().drop { $0 == " " }.reversed())
        }
    }
}
