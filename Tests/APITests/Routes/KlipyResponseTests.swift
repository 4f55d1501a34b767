import FluxCore
import FluxFuzzing
import Testing

@testable import FluxAPI
@testable import FluxOutgoing

@Suite struct KlipyResponseTests {
    @Test func anyResponseGivesOnlyWebAddressesWithoutTheKey() {
        let file: JSON = ["url": "https://gifs.example/a.gif", "width": 4, "height": 3]
        let item: JSON = ["title": "cat", "file": ["md": ["gif": file], "sm": ["webp": file]]]
        let leaking = item.overlaid(with: ["title": "your key is k3y"])
        let response: JSON = ["data": ["data": [item, leaking], "has_next": true]]
        #expect(KlipyClient.page(of: response, hiding: "k3y")?.gifs.map(\.title) == ["cat"])
        var generator = FuzzGenerator(seed: 62)
        for _ in 0..<FuzzBudget.inputs {
            for gif in KlipyClient.page(of: generator.mutate(response), hiding: "k3y")?.gifs ?? [] {
                #expect(WebAddress(gif.url) != nil && WebAddress(gif.preview) != nil && min(gif.width, gif.height) > 0)
                #expect(gif.title.unicodeScalars.count <= 100 && !gif.title.contains("k3y"))
            }
        }
    }
}
