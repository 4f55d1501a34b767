import FluxCore
import FluxOutgoing

/// The fields of an application that its owner may set; absent ones stay as they are.
struct ApplicationForm: Sendable {
    /// A field that can be emptied.
    enum Icon: Sendable, Equatable {
        case keep
        case set(String?)
    }

    /// Discord's limits: the number of tags, and the characters of each.
    static let tagLimits = (count: 5, length: 20)

    /// 1 to 32 characters, without white space around them.
    let name: String?
    /// At most 400 characters.
    let description: String?
    /// Without repeats.
    let tags: [String]?
    var isPublic: Bool?
    /// The hash of an image that has been stored.
    let icon: Icon
    /// The address that gets the interactions. Null or an empty text sends them over the gateway again.
    let endpoint: BodyField<String>
    var redirectURIs: [String]?
    var isPublicClient: Bool?

    /// - Parameter allowsHTTP: for redirects beyond loopback.
    init(_ body: JSON, allowsHTTP: Bool = false) throws(APIError) {
        var reader = FormReader(body)
        name = reader.optional("name") { text, complain in
            let name = text.withoutSpaceAround
            if name.isInvisible || !(1...32).contains(name.unicodeScalars.count) {
                complain("BASE_TYPE_BAD_LENGTH", "Must be between 1 and 32 in length.")
            }
            return name
        }
        description = reader.optional("description") { text, complain in
            if text.unicodeScalars.count > 400 {
                complain("BASE_TYPE_BAD_LENGTH", "Must be 400 or fewer in length.")
            }
            return text
        }
        let isPublicIsThere = body["bot_public"].map { !$0.isNull } ?? false
        let flag = reader.flag("bot_public")
        isPublic = isPublicIsThere ? flag : nil
        icon = body["icon"].map { .set($0.stringValue) } ?? .keep
        let address = reader.optional("interactions_endpoint_url") { text, complain in
            if !text.isEmpty, text.utf8.count > MessageLimits.address || WebAddress(text) == nil {
                complain(
                    "URL_TYPE_INVALID_URL", "Must be an http or https URL of at most \(MessageLimits.address) bytes.")
            }
            return text
        }
        if let address, !address.isEmpty {
            endpoint = .value(address)
        } else {
            endpoint = body["interactions_endpoint_url"] == .none ? .absent : .null
        }
        try reader.check()
        tags = try Self.tags(of: body)
        try readClient(body, allowsHTTP: allowsHTTP)
    }

    private static func tags(of body: JSON) throws(APIError) -> [String]? {
        guard body.objectValue != nil else { return nil }
        var reader = BodyReader(body)
        let list = reader.list("tags", count: 0...tagLimits.count)
        var tags: [String] = []
        for (index, element) in (list.value ?? []).enumerated() {
            if let tag = element.stringValue, tag.unicodeScalars.count <= tagLimits.length, !tag.utf8.contains(0) {
                if !tags.contains(tag) { tags.append(tag) }
            } else {
                reader.errors.add(
                    ["tags", String(index)], code: "BASE_TYPE_BAD_LENGTH",
                    message: "Must be a text of \(tagLimits.length) or fewer characters, without NUL.")
            }
        }
        try reader.finish()
        return list.isPresent ? tags : nil
    }

    private mutating func readClient(_ body: JSON, allowsHTTP: Bool) throws(APIError) {
        guard body.objectValue != nil else { return }
        var reader = BodyReader(body)
        isPublicClient = reader.bool("public_client").value
        let list = reader.list("redirect_uris", count: 0...RedirectURI.perApplication)
        let texts = (list.value ?? []).map { $0.stringValue ?? "" }
        for (index, text) in texts.enumerated() {
            guard let fault = RedirectURI.fault(of: text, allowsHTTP: allowsHTTP) else { continue }
            reader.errors.add(["redirect_uris", String(index)], code: "URL_TYPE_INVALID_URL", message: fault)
        }
        try reader.finish()
        if list.isPresent { redirectURIs = texts }
    }
}
