import FluxCore

extension BodyReader {
    /// One of the words of an enumeration.
    mutating func word<Word: RawRepresentable<String> & CaseIterable>(_ key: String) -> BodyField<Word> {
        guard let text = string(key, length: 0...100).value else { return .absent }
        if let word = Word(rawValue: text) { return .value(word) }
        let words = Word.allCases.map(\.rawValue).joined(separator: ", ")
        refuse(key, code: "BASE_TYPE_CHOICES", message: "Value must be one of {\(words)}.")
        return .absent
    }
}

extension QueryParameters {
    /// One of the words of an enumeration.
    func word<Word: RawRepresentable<String> & CaseIterable>(_ name: String) throws(APIError) -> Word? {
        var reader = BodyReader([name: self[name].map(JSON.string) ?? .null])
        let word: Word? = reader.word(name).value
        try reader.finish()
        return word
    }
}
