import FluxAPI
import Foundation
import Logging
import Testing

@testable import FluxConfiguration
@testable import FluxRuntime

@Suite("Where the web client is found")
struct WebClientLocationTests {
    private func place(program: String = "/opt/flux/bin/flux") -> WebClientLocation {
        var place = WebClientLocation(NodeConfiguration.Web())
        place.program = program
        place.workingDirectory = "/here"
        return place
    }

    @Test("Beside an installed program, else in the checkout")
    func candidates() {
        #expect(place().candidates == ["/opt/flux/share/flux/web", "/here/web/dist"])
        let built = place(program: "/src/flux/.build/x86_64-unknown-linux-gnu/release/flux").candidates
        #expect(built.dropFirst() == ["/src/flux/web/dist", "/here/web/dist"])
    }

    @Test("Without a client a node works, unless it was told where one is")
    func missing() throws {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let client = try place().read(publicOrigin: "http://a", logger: logger)
        #expect(!client.isThere)
        var settings = NodeConfiguration.Web()
        settings.directory = "/there/is/none"
        #expect {
            try WebClientLocation(settings).read(publicOrigin: "http://a", logger: logger)
        } throws: { ($0 as? CommandFailure)?.status == .configuration }
    }
}
