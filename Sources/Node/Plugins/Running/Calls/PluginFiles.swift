import FluxCore
import FluxSecurity

/// The files that a plugin uploads with a message.
struct PluginFiles {
    private var files: [(name: String, content: [UInt8])] = []

    var isEmpty: Bool { files.isEmpty }

    init() {}

    /// Reads a list of `{name, content}`. The content is hexadecimal, because JSON carries only UTF-8.
    init(_ list: JSON?) throws(CallFailure) {
        let entries = list?.arrayValue ?? []
        guard entries.count <= PluginLimits.files else {
            throw CallFailure("a message may have at most \(PluginLimits.files) files")
        }
        for entry in entries {
            guard let content = entry["content"]?.stringValue.flatMap({ Hexadecimal.decode($0) }) else {
                throw CallFailure("a file's content must be a string")
            }
            files.append((try CallArguments(entry).text("name"), content))
        }
        guard files.reduce(0, { $0 + $1.content.count }) <= PluginLimits.fileBytes else {
            throw CallFailure("a message's files may have at most \(PluginLimits.fileBytes / 1_000) kB")
        }
    }

    /// A request's body: JSON alone, or a multipart form if there are files.
    func encode(with payload: JSON?) -> (contentType: String, bytes: [UInt8]) {
        guard !isEmpty else { return ("application/json", payload?.encoded() ?? []) }
        let boundary = Hexadecimal.encode(SecureRandom.bytes(16))
        var bytes: [UInt8] = []
        func append(_ parameters: String, _ content: [UInt8]) {
            bytes += "--\(boundary)\r\nContent-Disposition: form-data; \(parameters)\r\n\r\n".utf8
            bytes += content
            bytes += "\r\n".utf8
        }
        append(#"name="payload_json""#, (payload ?? [:]).encoded())
        for (index, file) in files.enumerated() {
            append(#"name="files[\#(index)]"; filename="\#(PercentEncoding.encode(file.name))""#, file.content)
        }
        bytes += "--\(boundary)--\r\n".utf8
        return ("multipart/form-data; boundary=\(boundary)", bytes)
    }
}
