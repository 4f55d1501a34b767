import FluxCore
import FluxSecurity
import Testing

@testable import FluxAPI

/// The decisions of the HTTP client, as values. `test_interactions.py` tries its connections.
struct OutgoingTests {
    private func allowed(_ addresses: String, by policy: DestinationPolicy = DestinationPolicy()) -> String {
        addresses.split(separator: " ").filter { policy.allows(ClientAddress($0)!) }.joined(separator: " ")
    }

    @Test func onlyPublicAddressesAreAllowed() {
        let inside = """
            0.0.0.0 10.1.2.3 100.64.0.0 100.127.255.255 127.0.0.2 169.254.1.1 172.16.0.0 172.31.255.255 192.168.0.1 \
            198.19.0.1 224.0.0.1 255.255.255.255 :: ::1 ::10.0.0.1 ::ffff:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::1 \
            2001::1 2002:a00:1:: fd00::1 fe80::1 ff02::1
            """
        #expect(allowed(inside) == "")
        let outside = "11.0.0.0 100.128.0.0 172.15.255.255 172.32.0.0 ::ffff:11.0.0.1 64:ff9b::11.0.0.1 2001:200::1"
        #expect(allowed(outside) == outside)
        let policy = DestinationPolicy(allowed: AddressRanges(["10.1.0.0/16"])!, own: [ClientAddress("11.0.0.1")!])
        #expect(allowed("10.1.2.3 10.2.0.0 11.0.0.1 11.0.0.2", by: policy) == "10.1.2.3 11.0.0.2")
    }

    @Test func addressesAreSplitOrRefused() {
        let read = ["HTTPS://Example.org:443?a=b#c", "http://[::1]:81/ü"].map { WebAddress($0)! }
        #expect(read.map { $0.origin + $0.target } == ["https://example.org/?a=b", "http://[::1]:81/%C3%BC"])
        let bad = ["ftp://a", "http://", "http://u:p@a", "http://a:0", "http://a:+1", "http://a/\r\nb", "http://::1"]
        #expect(bad.compactMap(WebAddress.init).isEmpty)
    }

    @Test func anAcceptedAddressIsPrintableAndReadsBack() {
        var random = SplitMix64(seed: 22)
        let pieces = ["a", ".", ":", "/", "?", "#", "@", "[", "]", "::1", "80", "%", "\\", "\n", " ", "é", "\u{301}"]
        for _ in 0..<20_000 {
            let text = "http://" + (0..<random.next() % 7).map { _ in pieces.randomElement(using: &random)! }.joined()
            guard let address = WebAddress(text) else { continue }
            let written = address.origin + address.target
            #expect(written.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F } && WebAddress(written) == address, "\(text)")
        }
    }
}
