import FluxCluster
import FluxCore
import Foundation
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Holds the wire against `wire.txt`, which has what earlier builds send (I10). The suites of mixed versions cannot notice a
/// changed number, because they run one build against itself.
///
/// `FLUX_RECORD_WIRE=1` adds new lines to the recording. It never removes one.
@Suite struct WireRecordingTests {
    private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()

    @Test func theWireIsAsRecorded() throws {
        let file = Self.folder.appendingPathComponent("wire.txt")
        var recorded = Set(try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(String.init))
        let kinds = EventKind.allCases.map { "EventKind.\($0.name) v\($0.since.rawValue) \($0.rawValue)" }
        let lines = Set(WireSample.all.flatMap(\.recording) + kinds + (try Self.declarations().map(\.line)))
        if ProcessInfo.processInfo.environment["FLUX_RECORD_WIRE"] != nil {
            let backdated = Self.backdated(lines, after: recorded)
            try #require(backdated.isEmpty, "Older nodes lack these, so their `since` must be the current version")
            recorded.formUnion(lines)
            try (recorded.sorted().joined(separator: "\n") + "\n").write(to: file, atomically: true, encoding: .utf8)
        }
        for line in recorded.subtracting(lines).sorted() { Issue.record("Older nodes expect \(line)") }
        for line in lines.subtracting(recorded).sorted() { Issue.record("Record with FLUX_RECORD_WIRE=1: \(line)") }
    }

    @Test func whatIsNewIsNotRecordedUnderAnOlderVersion() {
        let recorded: Set = ["Op.get v15 0x01", "EventKind.A v1 1", "call Actor.a 1", "event a 1", "func Actor.a 1"]
        let wrong: Set = ["Op.set v15 0x02", "EventKind.B v14 2", "call Actor.b 2", "event b 2 since: .v16"]
        let now = "v\(WireVersion.current.rawValue)"
        let right: Set = ["Op.put \(now) 0x03", "call Actor.c 3 since: .\(now)", "func Actor.d 4", "Argument v15 0x00"]
        #expect(Self.backdated(recorded.union(wrong).union(right), after: recorded) == wrong)
    }

    @Test func eachVersionReadsWhatItWrites() throws {
        for sample in WireSample.all {
            for (version, bytes) in sample.encodings {
                let read = try type(of: sample.value).init(decoding: bytes, version: version)
                #expect(read.encoded(version: version) == bytes, "\(sample.name) in \(version)")
            }
        }
    }

    @Test func everyCaseHasASample() {
        let enums: [any WireCodable.Type] = [
            GuildOperation.self, ChannelOperation.self, UserOperation.self, IntegrationOperation.self,
            StickerOperation.self, SenderOperation.self, GroupOperation.self, CrosspostOperation.self,
            ReminderOperation.self, ChannelOperation.Page.self, ChannelScope.self, ChannelTask.self, VoiceRequest.self,
            Audience.self, StreamControl.self, GuildNotice.self, UserNotice.self,
        ]
        for kind in enums {
            let sampled = WireSample.all.filter { type(of: $0.value) == kind }.flatMap(\.encodings).map(\.bytes[0])
            for number in UInt8.min...UInt8.max where !sampled.contains(number) {
                #expect(throws: WireError.unknownCase(UInt64(number)), "\(kind) \(number) needs a sample") {
                    try kind.init(decoding: [number], version: .current)
                }
            }
        }
    }

    @Test func everyCallHasSamples() throws {
        let sampled = Set(WireSample.all.map { "\(type(of: $0.value))" })
        for call in try Self.declarations() { #expect(sampled.isSuperset(of: call.types), "\(call.line)") }
    }

    /// The new lines that claim an older version. A func has none, and a new type gets its own from what carries it.
    private static func backdated(_ lines: Set<String>, after recorded: Set<String>) -> Set<String> {
        let versioned = Set(recorded.map { $0.prefix(while: \.isLetter) }).subtracting(["func"])
        return lines.subtracting(recorded).filter {
            versioned.contains($0.prefix(while: \.isLetter)) && !$0.contains("v\(WireVersion.current.rawValue)")
        }
    }

    /// The calls, distributed funcs and events, from the source: each actor declares its own, and some are private.
    private static func declarations() throws -> [(line: String, types: [String])] {
        let sources = folder.appendingPathComponent("../../../Sources").standardized.path
        let call = try NSRegularExpression(
            pattern: #"let (\w+) = ActorCall<(\w+), (\w+), (\w+)>\(\s*number: (\d+)[^)]*?(since: \.\w+|)\s*\)"#)
        let method = try NSRegularExpression(
            pattern: #"register\(\s*(?:void: )?"(\w+)",\s+number: (\d+)[^{]*\{\s*\(\w+: (\w+)"#)
        // Such a call declares the number of the func that it stands for.
        let methodAsCall = try NSRegularExpression(
            pattern: #"let (\w+) = ActorCall<(\w+), FuncArgument<\w+>, \w+>\(\s*number: (\d+)"#)
        let event = try NSRegularExpression(
            pattern: #"let (\w+)(?:: ClusterEvent = | = ClusterEvent\(number: )(\d+)(?:, )?(since: \.\w+|)"#)
        var found: [(line: String, types: [String])] = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: sources)
        where path.hasSuffix(".swift")
            && ["Engine/Realtime", "Node/Runtime", "Node/Plugins"].contains(where: path.hasPrefix)
        {
            let text = try String(contentsOfFile: "\(sources)/\(path)", encoding: .utf8)
            func groups(_ pattern: NSRegularExpression) -> [[String]] {
                pattern.matches(in: text, range: NSRange(text.startIndex..., in: text)).map { match in
                    (1..<match.numberOfRanges).map { NSString(string: text).substring(with: match.range(at: $0)) }
                }
            }
            found += groups(call).map { ("call \($0[1]).\($0[0]) \($0[4]) \($0[5])", [$0[2], $0[3]]) }
            found += groups(method).map { ("func \($0[2]).\($0[0]) \($0[1])", []) }
            found += groups(methodAsCall).map { ("func \($0[1]).\($0[0]) \($0[2])", []) }
            found += groups(event).map { ("event \($0[0]) \($0[1]) \($0[2])", []) }
        }
        return found.map { ($0.line.trimmingCharacters(in: .whitespaces), $0.types) }
    }
}

extension WireSample {
    /// Its bytes in each version that knows it. Outboxes store their notices in the oldest one.
    fileprivate var encodings: [(version: WireVersion, bytes: [UInt8])] {
        let isStored = value is GuildNotice || value is UserNotice || value is ChannelTask
        let first = isStored ? WireVersion.oldest : WireVersionRange.own.oldest
        return (first.rawValue...WireVersion.current.rawValue).compactMap { number in
            var writer = WireWriter(version: WireVersion(rawValue: number))
            value.encode(to: &writer)
            return writer.isReadable ? (writer.version, writer.bytes) : nil
        }
    }

    /// A line for its first version, and one for each that changed its bytes.
    fileprivate var recording: [String] {
        var last: [UInt8]?
        return encodings.compactMap { version, bytes in
            defer { last = bytes }
            let hex = bytes.map { String(format: "%02x", $0) }.joined()
            return bytes == last ? nil : "\(name) v\(version.rawValue) 0x\(hex)"
        }
    }
}
