import FluxCore

/// The distinct words with forms in some texts.
struct StemmedWords {
    /// Each word in its plain form, with an id at which it occurs.
    private(set) var ids: [String: MessageID] = [:]
    /// The spellings that differ from their plain form.
    private var accented: Set<String> = []

    init(of texts: [(id: MessageID, terms: SearchTerms)]) {
        for (id, terms) in texts {
            terms.forEachStemmed { spelling, plain in
                ids[plain] = id
                if spelling != plain { accented.insert(spelling) }
            }
        }
    }

    /// Those whose stems the texts' entries and the vocabulary need.
    var spellings: [String] { Array(ids.keys) + accented }
}
