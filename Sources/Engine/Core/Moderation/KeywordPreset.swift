/// A built-in word list of trigger 4. The raw value is Discord's. The lists are short and English, and leave out words with a
/// common harmless meaning.
enum KeywordPreset: Int, Sendable, CaseIterable {
    case profanity = 1
    case sexualContent, slurs

    /// In the form of `keyword_filter`.
    var keywords: [String] {
        switch self {
        case .profanity:
            [
                "*fuck*", "fck", "fcking", "fuk", "fukin*", "stfu", "shit", "shits", "shitty", "shitting", "shite",
                "shithead*", "shithole*", "bullshit*", "horseshit", "dipshit*", "bitch*", "asshole*", "arsehole*",
                "dumbass*", "jackass*", "bastard", "bastards", "cunt", "cunts", "dickhead*", "douchebag*", "twat",
                "twats", "wanker*", "bollocks", "piss off", "goddamn*", "cocksucker*",
            ]
        case .sexualContent:
            [
                "porn*", "hentai", "nudes", "nude pic*", "dick pic*", "blowjob*", "blow job*", "handjob*", "rimjob*",
                "cumshot*", "creampie*", "gangbang*", "deepthroat*", "bukkake", "dildo*", "masturbat*", "jerk off",
                "jerking off", "jizz", "orgasm*", "anal sex", "oral sex", "sexting", "camgirl*", "onlyfans", "milf",
                "milfs", "titties", "slut", "sluts", "slutty", "whore", "whores",
            ]
        case .slurs:
            [
                "nigger", "niggers", "nigga", "niggas", "n1gger*", "faggot*", "f4ggot*", "fag", "fags", "tranny",
                "trannies", "shemale*", "kike", "kikes", "spic", "spics", "wetback", "wetbacks", "beaner", "beaners",
                "gook", "gooks", "chinks", "paki", "pakis", "raghead*", "towelhead*", "retarded",
                "heil hitler", "sieg heil",
            ]
        }
    }
}
