/// The phrases of common scams. Trigger 3 matches one only beside a link, so that people can talk about them.
enum SpamPhrases {
    /// In the form of `keyword_filter`.
    static let keywords = [
        "free nitro", "nitro for free", "nitro giveaway", "nitro gift*", "free discord nitro", "steam gift*",
        "gift from steam", "free robux", "free v-bucks", "free vbucks", "free skins", "free gift card*", "free crypto",
        "free bitcoin", "crypto giveaway", "bitcoin giveaway", "claim your airdrop", "claim your prize",
        "claim your reward*", "claim your gift", "connect your wallet", "validate your wallet", "double your bitcoin",
        "double your money", "guaranteed profit*", "onlyfans leak*", "leaked nudes", "hot singles",
    ]
}
