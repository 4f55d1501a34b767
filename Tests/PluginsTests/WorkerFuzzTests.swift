import CPluginWorker
import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxPlugins

@Suite(.timeLimit(FuzzBudget.timeLimit)) struct WorkerFuzzTests {
    /// Lua has no null in objects and no integer beyond 64 bits.
    private func asInLua(_ value: JSON) -> JSON {
        if let number = value.doubleValue { return .number(.double(number)) }
        if let items = value.arrayValue { return .array(items.map(asInLua)) }
        guard let members = value.withSortedKeys.objectValue?.members.filter({ !$0.value.isNull }) else { return value }
        return .object(JSONObject(members.map { .init(key: $0.key, value: asInLua($0.value)) }))
    }

    /// Bytes travel as numbers, so that they need not be UTF-8.
    private func worker(for format: String) -> PluginWorker {
        PluginWorker(
            handler: """
                local value, problem = flux.\(format).decode(string.char(table.unpack(event)))
                if not problem then flux.storage:set("", { flux.json.encode(value):byte(1, -1) }) end
                """)
    }

    private func decode(_ bytes: [UInt8], in worker: PluginWorker) async throws -> JSON? {
        let outcome = await worker.outcome(of: .array(bytes.map { JSON(Int($0)) }))
        #expect(outcome.failure == nil)
        guard let numbers = outcome.calls.first?["set"]?["value"]?.arrayValue else { return nil }
        return try JSON.parse(numbers.compactMap(\.intValue).map { UInt8($0) })
    }

    @Test func jsonMeansTheSameInLuaAsInTheNode() async throws {
        var random = FuzzGenerator(seed: 1)
        let worker = worker(for: "json")
        defer { worker.stop() }
        for _ in 0..<FuzzBudget.inputs / 25 {
            var bytes = random.json().encoded()
            if random.oneIn(2) {
                bytes = random.mutate(bytes, alphabet: Array("{}[]\",:\\ud089eE+-. ".utf8) + [0, 0xED])
            }
            let (actual, text) = (try await decode(bytes, in: worker), String(decoding: bytes, as: UTF8.self))
            if let expected = try? JSON.parse(bytes) {
                #expect(actual.map(asInLua) == asInLua(expected), "\(text)")
            } else if bytes.allSatisfy({ $0 < 0x80 }), !text.contains("\\u") {
                // The worker replaces broken characters, where the node refuses them.
                #expect(actual == nil, "\(text)")
            }
        }
    }

    @Test func mutatedXMLIsReadOrRefused() async throws {
        var (random, accepted) = (FuzzGenerator(seed: 2), 0)
        let worker = worker(for: "xml")
        defer { worker.stop() }
        let feed = Array(
            "<?xml version='1.0'?><a b='&amp;'><m:c>é &nbsp;&#65;<![CDATA[<&]]></m:c><!-- d --><e/></a>".utf8)
        for _ in 0..<FuzzBudget.inputs / 25 {
            let bytes = random.mutate(feed, alphabet: Array("<>/&;#'=[]!a ".utf8) + [0, 0xFF])
            guard let root = try await decode(bytes, in: worker) else { continue }
            #expect(root["name"]?.stringValue != nil && root["children"]?.arrayValue != nil)
            accepted += 1
        }
        #expect(accepted > 0)
    }

    @Test func aFrameIsReadWholeOrNotAtAll() throws {
        var random = FuzzGenerator(seed: 3)
        for _ in 0..<FuzzBudget.inputs / 25 {
            let frame = WorkerFrame(FLUX_PLUGIN_CALL, name: "log", body: random.bytes(upTo: 40))
            var buffer = frame.encoded
            let mutated = ByteBuffer(bytes: random.mutate(Array(buffer: buffer), alphabet: [0, 1, 0x80, 0xFF]))
            #expect(try WorkerFrame.read(from: &buffer)?.body == frame.body)
            buffer = mutated
            let read = try? WorkerFrame.read(from: &buffer)
            #expect((read == nil) == (buffer == mutated))
        }
        var large = WorkerFrame(FLUX_PLUGIN_CALL)
        large.header.body_size = .max
        var buffer = large.encoded
        #expect(throws: WorkerFrame.TooLarge.self) { try WorkerFrame.read(from: &buffer) }
    }
}
