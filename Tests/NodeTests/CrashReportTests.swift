import CCrash
import FluxCore
import FluxFuzzing
import Foundation
import Testing

@testable import FluxRuntime

/// Faults as programs have them.
private enum Fault {
    final class List {
        var entries = [1]
        @inline(never) func hold(_ work: (inout [Int]) -> Void) { work(&entries) }
        @inline(never) func enter() { hold { _ in entries.append(2) } }
    }

    @inline(never) static func index(_ entries: [Int], _ index: Int) -> Int { entries[index] }
}

@Suite struct CrashReportTests {
    private func lines(_ output: [UInt8]) -> [String] {
        String(decoding: output, as: UTF8.self).split(separator: "\n").map(String.init)
            .filter { $0.contains("the node crashed") }
    }

    @Test func whatIsHeldAndEnteredAgainIsNamed() async throws {
        let result = try await #require(
            processExitsWith: .signal(SIGABRT), observing: [\.standardErrorContent]
        ) {
            CrashReport.begin(.text)
            Fault.List().enter()
        }
        let lines = lines(result.standardErrorContent)
        #expect(lines.count == 1)
        #expect(lines.first?.contains(" critical flux: the node crashed signal=SIGABRT ") == true)
        #expect(lines.first?.contains(" place=NodeTests.Fault") == true, "\(lines)")
    }

    @Test func aFailedPreconditionIsNamedInJSON() async throws {
        let result = try await #require(
            processExitsWith: .failure, observing: [\.standardErrorContent]
        ) {
            CrashReport.begin(.json)
            print(Fault.index([], Int(getpid())))
        }
        let line = try #require(lines(result.standardErrorContent).first)
        let json = try JSON.parse(Array(line.utf8))
        #expect(json["level"]?.stringValue == "critical")
        #expect(Timestamp(iso8601: json["time"]?.stringValue ?? "") != nil)
        #expect(["SIGILL", "SIGTRAP"].contains(json["fields"]?["signal"]?.stringValue))
        #expect(json["fields"]?["place"]?.stringValue == "NodeTests.Fault.index")
    }

    private func path(_ symbol: String, capacity: Int = 256) -> String {
        var bytes = [CChar](repeating: 1, count: capacity + 1)
        let length = flux_readable_name(symbol, &bytes, capacity)
        #expect(length < max(1, capacity) && bytes[capacity] == 1)
        return String(decoding: bytes.prefix(length).map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }

    @Test func namesAreReadable() {
        #expect(path("$s11FluxCluster8LoopTurnC3endyyF") == "FluxCluster.LoopTurn.end")
        #expect(path("$s11FluxRuntime0A4NodeC4stopyyF") == "FluxRuntime.FluxNode.stop")
        #expect(path("malloc") == "")
        #expect(path("$sSa6appendyyxnF") == "")
        #expect(path("$s11FluxCluster8LoopTurnC3endyyF", capacity: 5) == "Flux")
    }

    @Test func noNameBreaksIt() async {
        var generator = SeededGenerator(seed: 31)
        let letters = Array("$s0123459aAbBCELVxZ_".utf8)
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let noise = (0..<Int.random(in: 0...40, using: &generator)).map { _ in
                letters.randomElement(using: &generator) ?? 0
            }
            _ = path(
                "$s4Flux" + String(decoding: noise, as: UTF8.self), capacity: Int.random(in: 1...64, using: &generator))
        }
    }
}
