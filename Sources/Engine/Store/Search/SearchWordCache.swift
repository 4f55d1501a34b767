import FluxCore

/// What a node's indexer remembers of recent words, so that it stems and looks for only the new ones.
///
/// Writers of the vocabulary take turns under one advisory lock, so none drops a word that another is adding. Dropping
/// a word raises `search_words_version`, so that no node trusts the words that it remembers.
struct SearchWordCache {
    /// Each cache holds up to twice as many words, which takes about 20 MB in all.
    private static let generationLimit = 20_000

    /// By spelling. Stems never change. A long spelling counts as several.
    var stems = GenerationCache<String, SearchStems.Stems>(generationLimit: generationLimit) {
        1 + ($0.all.first?.stem.utf8.count ?? 0) / 8
    }
    /// Words that are in the vocabulary for as long as it has `version`.
    private var listed = GenerationCache<String, Void>(generationLimit: generationLimit)
    private var version: Int64 = 0

    /// Those of the words that the vocabulary may lack. It has the others if it still has this version.
    mutating func unlisted(among words: some Sequence<String>) -> (words: [String], version: Int64) {
        (words.filter { listed.find($0) == nil }, version)
    }

    /// Notes that a commit has left these words in a vocabulary of this version.
    mutating func list(_ words: [String], at version: Int64) {
        if version != self.version {
            (listed, self.version) = (GenerationCache(generationLimit: Self.generationLimit), version)
        }
        for word in words { listed.insert((), for: word) }
    }
}
