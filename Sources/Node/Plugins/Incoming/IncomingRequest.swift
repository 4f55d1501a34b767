import FluxAPI
import FluxCluster
import FluxCore
import HTTPTypes

/// A request to a plugin's secret address, on its way to the node that runs the plugin.
struct IncomingRequest: WireStruct, Equatable {
    static let event = "INCOMING_REQUEST"

    /// A JSON object with `method`, `headers` and `query`.
    private let head: [UInt8]
    private let body: [UInt8]

    init(_ http: HTTPRequest, query: [(name: String, value: String)], body: [UInt8]) {
        // A browser would send the cookies of its login with it.
        let headers = http.headerFields.filter { $0.name != .cookie }.map { ($0.name.canonicalName, $0.value) }
        func object(_ texts: [String: String]) -> JSON {
            .object(JSONObject(texts.map { .init(key: $0.key, value: .string($0.value)) }))
        }
        let fields: JSON = [
            "method": .string(http.method.rawValue), "headers": object(Dictionary(headers) { "\($0), \($1)" }),
            "query": object(Dictionary(query.map { ($0.name, $0.value) }) { first, _ in first }),
        ]
        (head, self.body) = (fields.encoded(), body)
    }

    var size: Int { head.count + body.count }

    /// The handler's argument. A signature covers the exact body, so bytes that are not UTF-8 stay, which the worker's JSON allows.
    var eventBody: [UInt8] {
        let digits = Array("0123456789abcdef".utf8)
        var json = Array(head.dropLast()) + #","body":""#.utf8
        for byte in body {
            if byte < 0x20 {
                json += #"\u00"#.utf8
                json += [digits[Int(byte >> 4)], digits[Int(byte & 0xF)]]
            } else {
                if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { json.append(UInt8(ascii: "\\")) }
                json.append(byte)
            }
        }
        return json + #""}"#.utf8
    }
}
