import CYaml

/// Builds a manifest's nodes from the events of libYAML, which comes with Yams.
///
/// Yams's own tree has no limits: it recurses 1,000 levels deep, and takes exponential time for an alias that is a key.
struct ManifestParser {
    static let byteLimit = 64_000
    static let depthLimit = 16

    private enum Event {
        case scalar(String, isQuoted: Bool)
        case list, mapping, end
    }

    private let bytes: [UInt8]
    private let parser: UnsafeMutablePointer<yaml_parser_t>

    static func parse(_ yaml: String) throws(PluginProblem) -> ManifestNode {
        let bytes = Array(yaml.utf8)
        guard bytes.count <= byteLimit else {
            throw PluginProblem(file: PluginManifest.file, message: "the file may have at most \(byteLimit / 1000) kB")
        }
        // Safe: libYAML keeps pointers to the parser and the input, and neither moves or is freed while it parses.
        let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
        yaml_parser_initialize(parser)
        defer {
            yaml_parser_delete(parser)
            parser.deallocate()
        }
        return try bytes.withUnsafeBufferPointer { input throws(PluginProblem) in
            yaml_parser_set_input_string(parser, input.baseAddress, input.count)
            let reader = ManifestParser(bytes: bytes, parser: parser)
            guard let root = try reader.node(named: "the manifest", depth: 0) else {
                throw .manifest(line: 1, "the file is empty")
            }
            while let second = try reader.node(named: "the manifest", depth: 0) {
                guard second.isNull else { throw second.problem("must be one YAML document") }
            }
            return root
        }
    }

    /// Nil at the end of a list, of a mapping or of the file.
    private func node(named name: String, depth: Int) throws(PluginProblem) -> ManifestNode? {
        let (event, line) = try next()
        guard depth <= Self.depthLimit else {
            throw .manifest(line: line, "values may be nested at most \(Self.depthLimit) levels deep")
        }
        switch event {
        case .end: return nil
        case .scalar(let text, let isQuoted):
            return ManifestNode(name: name, line: line, content: .scalar(text, isQuoted: isQuoted))
        case .list:
            var items: [ManifestNode] = []
            while let item = try node(named: "an item of \(name)", depth: depth + 1) { items.append(item) }
            return ManifestNode(name: name, line: line, content: .list(items))
        case .mapping:
            var members: [ManifestNode] = []
            var keys: Set<String> = []
            while let key = try node(named: "a key", depth: depth + 1) {
                let word = PluginProblem.excerpt(try key.text())
                guard keys.insert(word).inserted else { throw .manifest(line: key.line, "\(word) is given twice") }
                guard let value = try node(named: word, depth: depth + 1) else { break }
                members.append(ManifestNode(name: word, line: key.line, content: value.content))
            }
            return ManifestNode(name: name, line: line, content: .mapping(members))
        }
    }

    private func next() throws(PluginProblem) -> (Event, line: Int) {
        var event = yaml_event_t()
        guard yaml_parser_parse(parser, &event) == 1 else { throw syntaxError }
        defer { yaml_event_delete(&event) }
        let line = event.start_mark.line + 1
        switch event.type {
        case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT: return try next()
        case YAML_SEQUENCE_START_EVENT: return (.list, line)
        case YAML_MAPPING_START_EVENT: return (.mapping, line)
        case YAML_ALIAS_EVENT:
            throw .manifest(line: line, "aliases are not supported; put a text that starts with * in quotes")
        case YAML_SCALAR_EVENT:
            let scalar = event.data.scalar
            // Otherwise `default: !help` would silently be empty.
            guard scalar.tag == nil, scalar.anchor == nil else {
                throw .manifest(
                    line: line, "tags and anchors are not supported; put a text that starts with ! or & in quotes")
            }
            // Safe: the event owns `length` bytes until it is deleted.
            let text = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
            guard !text.utf8.contains(0) else { throw .manifest(line: line, "a text may not contain a NUL") }
            return (.scalar(text, isQuoted: scalar.style != YAML_PLAIN_SCALAR_STYLE), line)
        default: return (.end, line)
        }
    }

    private var syntaxError: PluginProblem {
        let state = parser.pointee
        let lineFeed = UInt8(ascii: "\n")
        let index =
            state.error == YAML_READER_ERROR
            ? bytes.prefix(state.problem_offset).count { $0 == lineFeed } : state.problem_mark.line
        let line = bytes.split(separator: lineFeed, omittingEmptySubsequences: false).dropFirst(index).first
        if line?.first(where: { $0 != UInt8(ascii: " ") }) == UInt8(ascii: "\t") {
            return .manifest(line: index + 1, "the line is indented with a tab; YAML allows only spaces")
        }
        // Safe: both are string literals of libYAML.
        let problem = state.problem.map { String(cString: $0) } ?? "it cannot be read"
        let context = state.context.map { " \(String(cString: $0)) that starts in line \(state.context_mark.line + 1)" }
        return .manifest(
            line: index + 1, "invalid YAML: \(problem)\(context ?? ""); a text with : * { or @ may need quotes")
    }
}
