import FluxCore

/// An object that another service has accepted, changed until one of our readers accepts it too.
///
/// A refused text or list is cut to its limit, and a number is moved into its range. Any other refused field is left out, and
/// with it a part that cannot do without it. Leaving out an overwrite could open a channel, so `FittedOverwrites` reads those.
struct Fitted<Value> {
    let value: Value
    /// What the reader has accepted.
    let json: JSON
    let changes: [FieldChange]

    /// Throws the reader's first complaints if the object itself cannot be kept.
    /// - Parameter fallbacks: values for missing members of the object that the reader requires.
    init(_ original: JSON, fallbacks: JSON = [:], by read: (JSON) throws -> Value) throws(APIError) {
        var (json, changes) = (original, [FieldChange]())
        var refusal: APIError?
        rounds: for _ in 0..<FieldRepair.roundLimit {
            let errors: [FormErrors.Entry]
            do {
                let value = try read(json)
                (self.value, self.json, self.changes) = (value, json, changes)
                return
            } catch {
                refusal = refusal ?? error as? APIError
                errors = (error as? APIError)?.form?.entries ?? []
            }
            guard let first = errors.first else { break }
            // Complaints about other fields may follow from the first. Going backwards keeps the positions in lists valid.
            let shape = FieldChange.shape(of: first.path)
            var seen: Set<[String]> = []
            let alike = errors.filter {
                $0.code == first.code && FieldChange.shape(of: $0.path) == shape && seen.insert($0.path).inserted
            }
            for error in alike.reversed() {
                guard let change = FieldRepair(error, in: json).apply(to: &json, fallbacks: fallbacks) else {
                    break rounds
                }
                changes.append(change)
            }
        }
        throw refusal ?? .internalFailure
    }

    /// The same for a reader that gathers its complaints. It returns nil only after one.
    init(_ original: JSON, fallbacks: JSON = [:], reading read: (inout BodyReader) -> Value?) throws(APIError) {
        try self.init(
            original, fallbacks: fallbacks,
            by: { json in
                var reader = BodyReader(json)
                let value = read(&reader)
                try reader.finish()
                guard let value else { throw APIError.internalFailure }
                return value
            })
    }
}

/// One difference between an imported object and its source.
struct FieldChange: Equatable {
    let path: [String]
    /// Such as "is cut to 100".
    let text: String

    var sentence: String { path.isEmpty ? text : "\(path.joined(separator: ".")) \(text)" }

    /// A path without its positions in lists.
    static func shape(of path: [String]) -> [String] { path.filter { Int($0) == nil } }
}

extension MoveReport {
    /// Names the changes to one object, if there are any.
    /// - Parameter noun: changes to the same fields of such objects count as one kind.
    func changed(
        _ noun: String, _ name: String? = nil, at place: String, _ changes: [FieldChange], isFinal: Bool = false
    ) {
        guard !changes.isEmpty else { return }
        let fields = Set(changes.map { FieldChange.shape(of: $0.path).joined(separator: ".") }).sorted()
        let subject = name.map { "\(noun) \($0)" } ?? noun
        problem(
            place, "\(subject) changed: \(changes.map(\.sentence).joined(separator: "; "))",
            kind: "\(noun) changed: \(fields.joined(separator: ", "))", isFinal: isFinal)
    }

    /// Fits an object and names what that has changed. Nil, and named as skipped, if it cannot be kept.
    func fit<Value>(
        _ json: JSON, _ noun: String, at place: String, fallbacks: JSON = [:],
        reading read: (inout BodyReader) -> Value?
    ) -> Fitted<Value>? {
        let name = json.label("name")
        do {
            let fitted = try Fitted(json, fallbacks: fallbacks, reading: read)
            changed(noun, name, at: place, fitted.changes)
            return fitted
        } catch {
            let subject = name.map { "\(noun) \($0)" } ?? noun
            problem(place, "\(subject) skipped: \(error.fieldsAndReasons)", kind: "\(noun) skipped")
            return nil
        }
    }
}
