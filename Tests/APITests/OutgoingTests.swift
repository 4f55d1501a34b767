import FluxCore
import FluxSecurity
import Hummingbird
import NIOCore
import Testing

@testable import FluxOutgoing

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

    @Test func aProxyHidesItsLoginAndHasExceptions() throws {
        let proxy = try #require(
            OutgoingProxy("http://ada:p%40ss@[::1]:3128/", exceptions: [".Corp.test", "10.0.0.0/8"]))
        #expect("\(proxy) \(String(reflecting: proxy))" == "[::1]:3128 [::1]:3128")
        let hosts = ["corp.test", "a.corp.test", "notcorp.test", "10.1.2.3", "11.0.0.1"]
        #expect(hosts.filter { proxy.isBypassed(for: $0, port: 443) } == ["corp.test", "a.corp.test", "10.1.2.3"])
        for text in ["ftp://proxy.test", "http://", "http://proxy.test:0", "http://ada:12/34@proxy.test"] {
            #expect(OutgoingProxy(text, exceptions: []) == nil, "\(text)")
        }
    }

    @Test func aCookieGoesOnlyToItsHost() {
        var redirects = Redirects()
        let fields = [
            "a=1", "b=2; Secure; Domain=site.test", "a=3", "c=4", "c=; Max-Age=0", "d=\u{7F}", "bare",
            "e=" + String(repeating: "x", count: 8_188),
        ]
        redirects.store(fields, from: WebAddress("https://site.test")!)
        let sent = ["https://site.test/a", "http://site.test", "https://www.site.test"].map {
            redirects.cookieField(for: WebAddress($0)!)
        }
        #expect(sent == ["b=2; a=3", "a=3", nil])
    }

    @Test func anyBytesUnpackWithinTheLimit() throws {
        var random = SplitMix64(seed: 57)
        let samples: [String: [UInt8]] = [
            "gzip": [
                31, 139, 8, 0, 0, 0, 0, 0, 2, 3, 75, 76, 28, 5, 163, 96, 20, 12, 119, 0, 0, 3, 218, 56, 154, 232, 3, 0,
                0,
            ],
            "deflate": [120, 156, 75, 76, 28, 5, 163, 96, 20, 12, 119, 0, 0, 249, 216, 122, 248],
            "zstd": [40, 181, 47, 253, 4, 88, 77, 0, 0, 16, 97, 97, 1, 0, 227, 43, 128, 5, 35, 66, 218, 46],
            "br": [31, 231, 3, 248, 37, 194, 162, 177, 64, 32, 52],
        ]
        for (coding, sample) in samples.sorted(by: { $0.key < $1.key }) {
            let whole = try ContentCoding.unpack(sample, codings: [coding], limit: 1_000)
            #expect(whole.isWhole && whole.bytes == [UInt8](repeating: 0x61, count: 1_000), "\(coding)")
            let cut = try ContentCoding.unpack(sample, codings: [coding], limit: 999)
            #expect(!cut.isWhole && cut.bytes.count == 999, "\(coding)")
            for _ in 0..<500 {
                var bytes = Array(sample.prefix(Int.random(in: 1...2 * sample.count, using: &random)))
                bytes[Int.random(in: bytes.indices, using: &random)] = UInt8.random(in: 0...255, using: &random)
                let unpacked = try? ContentCoding.unpack(bytes, codings: [coding], limit: 500)
                #expect((unpacked?.bytes.count ?? 0) <= 500, "\(bytes)")
            }
        }
    }

    @Test func onlyAGetWithTheSameGuardReusesAConnection() async throws {
        try await TestServer.run { _, writer, channel in
            let port = ByteBuffer(string: "\(channel.remoteAddress?.port ?? 0)")
            let response = Response(status: .ok, body: ResponseBody(byteBuffer: port))
            try await writer.write(response: response.head, body: response.body)
        } _: { server in
            let (http, address) = (OutgoingHTTP(), WebAddress("http://127.0.0.1:\(server.port)")!)
            let first = try await http.send(OutgoingRequest(.GET, address, chosenBy: .operator))
            let post = try await http.send(OutgoingRequest(.POST, address, chosenBy: .operator))
            await #expect(throws: OutgoingError.privateAddress) {
                try await http.send(OutgoingRequest(.GET, address, chosenBy: .user))
            }
            let second = try await http.send(OutgoingRequest(.GET, address, chosenBy: .operator))
            #expect(second.body == first.body && post.body != first.body)
        }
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
