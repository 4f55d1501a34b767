import FluxCore
import NIOPosix

@testable import FluxPlugins

extension PluginWorker {
    struct Outcome {
        var calls: [JSON] = []
        var failure: HandlerFailure?

        var printed: [String] { calls.compactMap { $0["log"]?["text"]?.stringValue } }
    }

    convenience init(main: String) { self.init(files: ["main.lua": main], on: MultiThreadedEventLoopGroup.singleton) }

    convenience init(handler: String) { self.init(main: "flux.on('TEST', function(event) \(handler) end)") }

    func outcome(
        of body: JSON = [:], event: String = "TEST", guild: UInt64 = 1, revision: Int = 0, settings: JSON = [:],
        answer: () async -> Result<JSON, CallFailure> = { .success(nil) }
    ) async -> Outcome {
        var outcome = Outcome()
        let context = PluginContext(
            guildID: Snowflake(guild), botID: Snowflake(9), revision: revision, settings: settings)
        do {
            try await run(event, body.encoded(), in: context) { name, arguments in
                outcome.calls.append([name: arguments.withSortedKeys])
                return await answer()
            }
        } catch {
            outcome.failure = error
        }
        return outcome
    }

    func processID() async throws -> Int32? { try await eventLoop.submit { self.process.value?.id }.get() }
}

extension JSON {
    /// Lua's tables have no order.
    var withSortedKeys: JSON {
        if let items = arrayValue { return .array(items.map(\.withSortedKeys)) }
        guard let members = objectValue?.members.sorted(by: { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) })
        else { return self }
        return .object(JSONObject(members.map { .init(key: $0.key, value: $0.value.withSortedKeys) }))
    }
}
