import FluxCore

/// Who and what the demo consists of.
package enum DemoCommunity {
    /// Somebody with an account.
    struct Person {
        var username: String
        var name: String
        var pronouns = ""
        var bio = ""
        var accent: Int?
        var status: (emoji: String, text: String)?
        var portrait: Portrait
    }

    /// A role and who has it.
    struct Role {
        var name: String
        var color: Int
        var permissions: Permissions = []
        var isApart = false
        var members: [String]
    }

    /// A channel with what was said in it.
    struct Channel {
        /// As talks call it: with a dash for each space.
        var name: String
        var kind = ChannelKind.text
        var topic: String?
        var category: String?
        /// The role that alone sees it.
        var role: String?
        /// Whether it follows the announcement channel of an earlier guild.
        var isFollower = false
        /// How many of the newest messages ``DemoCommunity/visitor`` has not read.
        var unread = 0
        var talk: String
    }

    /// A guild.
    struct Guild {
        var name: String
        var description: String
        var badge: Scene?
        var owner: String
        var members: [String]
        var roles: [Role] = []
        var emojis: [Scene] = []
        var invite: String
        var channels: [Channel]
    }

    /// A conversation of two, or of a group that has a name.
    struct Conversation {
        var people: [String]
        var name = ""
        /// Whether the visitor has yet to accept it.
        var isRequest = false
        var unread = 0
        var talk: String
    }

    /// Who is logged in as to look around: sees everything and owns the first guild.
    package static let visitor = "nia"
    /// Whom the visitor is friends with, and who asks to be a friend.
    static let friends = ["maren", "jonas", "aylin", "ravi", "tom"]
    static let askers = ["bea"]

    static let people: [Person] = [
        Person(
            username: "nia", name: "Nia", pronouns: "she/her",
            bio: "Keeps the hut's calendar. Owns too many head torches.", accent: 0x24544F,
            status: ("🎒", "packing for Saturday"),
            portrait: Portrait(background: 0xE0A458, skin: 0x7A4B32, hair: 0x2B1D18, cut: .curls, clothes: 0x2F6F66)),
        Person(
            username: "jonas", name: "Jonas", pronouns: "he/him",
            bio: "Mountain guide. I answer after dark.", accent: 0x3C5A8C, status: ("⛰️", "on the ridge till 5"),
            portrait: Portrait(
                background: 0x6C93BF, skin: 0xE8B894, hair: 0x8A5A33, cut: .cap, clothes: 0x35506E, hasBeard: true)),
        Person(
            username: "maren", name: "Maren", pronouns: "she/her",
            bio: "Guide and map maker. Slow on purpose.", accent: 0xB4533C,
            portrait: Portrait(background: 0xD9806B, skin: 0xF0C6A6, hair: 0xD9A860, cut: .long, clothes: 0x7B3B34)),
        Person(
            username: "aylin", name: "Aylin", pronouns: "she/her", bio: "I photograph things that hold still.",
            accent: 0x7A5AA6, status: ("📷", "sorting 900 pictures"),
            portrait: Portrait(background: 0xA78BC9, skin: 0xDDA583, hair: 0x33231E, cut: .bun, clothes: 0x57407D)),
        Person(
            username: "tom", name: "Tom", pronouns: "he/him", bio: "If it rattles, I have a spanner for it.",
            portrait: Portrait(
                background: 0xE9B04A, skin: 0xEFBF9C, hair: 0xB9512B, cut: .short, clothes: 0x5B6B3A, hasBeard: true)),
        Person(
            username: "lin", name: "Lin", pronouns: "they/them",
            bio: "Botanist. Will stop for every lichen, please walk around me.", status: ("🌿", "back after lunch"),
            portrait: Portrait(
                background: 0x9CC3A0, skin: 0xF1CDA8, hair: 0x1F1A1A, cut: .short, clothes: 0xE8E2D2, hasGlasses: true)),
        Person(
            username: "sofia", name: "Sofia", pronouns: "she/her", bio: "Violin on weekdays, boots on weekends.",
            status: ("🎻", "rehearsal, no calls"),
            portrait: Portrait(background: 0x8FA9A3, skin: 0xE6B08B, hair: 0x4A2C1F, cut: .long, clothes: 0x23363A)),
        Person(
            username: "oskar", name: "Oskar", bio: "I carry the heavy things.",
            portrait: Portrait(
                background: 0x7FA3A8, skin: 0xF3CDB2, hair: 0xE5D3A1, cut: .bald, clothes: 0x8C3A2E, hasBeard: true)),
        Person(
            username: "piotr", name: "Piotr", pronouns: "he/him", bio: "Trains, timetables, trail running.",
            portrait: Portrait(
                background: 0xB7BCA6, skin: 0xEBC09E, hair: 0x5A4634, cut: .short, clothes: 0x2E4E8C, hasGlasses: true)),
        Person(
            username: "yusuf", name: "Yusuf", pronouns: "he/him", bio: "Bread at 1,900 metres. يوسف",
            status: ("🍞", "the dough is rising"),
            portrait: Portrait(
                background: 0xD7B98E, skin: 0xC58C62, hair: 0x1E1613, cut: .short, clothes: 0x9A4A2F, hasBeard: true)),
        Person(
            username: "greta", name: "Greta Huber", pronouns: "sie/ihr",
            bio: "Hüttenwartin seit 1994. Schuhe bitte draußen lassen.", accent: 0x8C6244,
            portrait: Portrait(
                background: 0xC9A7A0, skin: 0xF0C9AE, hair: 0xCFCBC5, cut: .bun, clothes: 0x5E2F3C, hasGlasses: true)),
        Person(
            username: "ravi", name: "Ravi", pronouns: "he/him", bio: "Sensors, solder and small Python scripts.",
            status: ("🔧", "waiting for a parcel"),
            portrait: Portrait(
                background: 0x6FA8B8, skin: 0x9A6444, hair: 0x17120F, cut: .curls, clothes: 0xE0B04A, hasGlasses: true)),
        Person(
            username: "bea", name: "Bea", pronouns: "she/her", bio: "New here, new boots, first blisters.",
            portrait: Portrait(background: 0xE7A0A8, skin: 0xD9A07C, hair: 0x6B2F24, cut: .hood, clothes: 0x3F7F8C)),
    ]

    static let guilds = [hutClub, press, choir]

    private static let everybody = people.map(\.username)

    private static let hutClub = Guild(
        name: "Larch Hut Club", description: "Thirteen people, one hut, one stove.", badge: .hutBadge, owner: "nia",
        members: everybody,
        roles: [
            Role(
                name: "Wardens", color: 0x1F7A6B,
                permissions: [.manageMessages, .pinMessages, .manageChannels, .moderateMembers, .mentionEveryone],
                isApart: true, members: ["nia", "greta", "tom"]),
            Role(
                name: "Guides", color: 0xB4533C, permissions: [.pinMessages], isApart: true,
                members: ["jonas", "maren"]),
            Role(name: "Early risers", color: 0, members: ["piotr", "yusuf"]),
            Role(name: "Work party", color: 0, members: ["oskar", "ravi"]),
        ],
        emojis: [.hut, .marmot, .kettle], invite: "larchhut",
        channels: [
            Channel(name: "welcome", topic: "Who we are, and how the hut works", talk: welcome),
            Channel(
                name: "notice-board", kind: .news, topic: "Dates and things that everyone should know",
                talk: noticeBoard),
            Channel(name: "help", kind: .forum, topic: forumGuidelines, talk: ""),
            Channel(
                name: "saturday-tour", topic: "Who, where, when", category: "Trips", unread: 3, talk: saturdayTour),
            Channel(
                name: "gear-swap", topic: "Lend, borrow, pass on", category: "Trips", unread: 2, talk: gearSwap),
            Channel(
                name: "route-reports", topic: "What the path is really like", category: "Trips", unread: 1,
                talk: routeReports),
            Channel(
                name: "weather-station", topic: "Ravi's box on the roof, and its many troubles", category: "The hut",
                talk: weatherStation),
            Channel(name: "repairs", topic: "What drips, rattles or smokes", category: "The hut", talk: repairs),
            Channel(
                name: "hut-keys", topic: "Key box code, alarms, neighbours", category: "The hut", role: "Wardens",
                talk: hutKeys),
            Channel(name: "photographs", category: "By the stove", talk: photographs),
            Channel(name: "recipes", topic: "Must work on one hob", category: "By the stove", talk: recipes),
            Channel(name: "small-talk", category: "By the stove", unread: 1, talk: smallTalk),
            Channel(name: "Lounge", kind: .voice, category: "By the stove", talk: ""),
        ])

    private static let press = Guild(
        name: "Paper & Press", description: "A shared letterpress in a back yard.", badge: .pressBadge, owner: "aylin",
        members: ["aylin", "nia", "sofia", "piotr", "lin"], invite: "paperpress",
        channels: [
            Channel(name: "press-days", topic: "Who has the key, who has the ink", unread: 1, talk: pressDays),
            Channel(name: "type-drawer", talk: typeDrawer),
        ])

    private static let choir = Guild(
        name: "Sunday Choir", description: "We sing, more or less together.", owner: "sofia",
        members: ["sofia", "nia", "greta", "oskar", "yusuf"], invite: "sundaychoir",
        channels: [
            Channel(name: "rehearsals", talk: rehearsals),
            Channel(name: "hut-news", topic: "From the hut's notice board", isFollower: true, talk: ""),
            Channel(name: "Practice-room", kind: .voice, talk: ""),
        ])
}
