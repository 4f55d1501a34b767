import ArgumentParser
import FluxCore

/// `flux-bench history`: pages of 50 messages from random places in the history.
struct HistoryCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "history", abstract: "Pages of 50 messages from random places in the history.",
        discussion: """
            Fill the channels first, for instance with `flux-bench rest`.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Requests that are in flight at a time.")
    var width = 64

    func validate() throws {
        guard (1...4_096).contains(width) else { throw ValidationError("--width: 1 to 4096") }
    }

    func runLoad() async throws {
        let people = try LoadPlan.everybody(try load.roster(), sessions: load.sessions).people
        let readers = Dictionary(grouping: people, by: \.channels.first).values.compactMap(\.first)
        let spans = try await LoadRun.preparing(try load.settings()) { try await Self.spans(of: readers, $0) }
        guard !spans.isEmpty else {
            throw RunFailure("no channel has more than 50 messages: run `flux-bench rest` first")
        }
        try await RequestLoad(concurrency: width) { loop, number in
            let (reader, ids) = spans[number % spans.count]
            return reader.request("messages?limit=50&before=\(UInt64.random(in: ids, using: &loop.random))")
        }.measure("history", load)
    }

    /// For each channel, the ids that have a full page before them.
    private static func spans(of readers: [Person], _ run: LoadRun) async throws -> [(Person, ClosedRange<UInt64>)] {
        var spans: [(Person, ClosedRange<UInt64>)] = []
        for reader in readers {
            func newest(_ query: String) async throws -> UInt64 {
                let page = try await run.require(reader.request("messages?" + query)).arrayValue
                return page?.compactMap { $0["id"]?.snowflakeValue?.rawValue }.max() ?? 0
            }
            let (fiftieth, last) = (try await newest("after=0&limit=50"), try await newest("limit=1"))
            if fiftieth < last { spans.append((reader, (fiftieth + 1)...last)) }
        }
        return spans
    }
}
