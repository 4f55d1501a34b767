import FluxCore
import Testing

@testable import FluxPlugins

/// The plugin's own bot is 2.
@Suite struct PluginChainTests {
    private func verdict(_ cause: EventCause?, author: JSON = "7") -> PluginChain.Verdict {
        PluginChain(botID: UserID(2)).verdict(on: .messageCreate, ["author": ["id": author]], cause: cause)
    }

    @Test func hearsPeopleAndOtherPluginsUpToTheDepth() {
        #expect(verdict(nil) == .heard(depth: 0))
        #expect(verdict(EventCause(botID: UserID(3), depth: 3)) == .heard(depth: 3))
        #expect(verdict(EventCause(botID: UserID(3), depth: 4)) == .tooDeep)
        #expect(verdict(EventCause(unknownDepthOf: UserID(3))) == .ignored)
    }

    @Test func neverHearsItself() {
        #expect(verdict(EventCause(botID: UserID(2), depth: 1)) == .ignored)
        #expect(verdict(nil, author: "2") == .ignored)
    }
}
