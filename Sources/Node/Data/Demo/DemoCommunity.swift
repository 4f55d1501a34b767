import FluxAPI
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

        var portrait: EmbeddedPicture { EmbeddedPicture(username) }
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
        var badge: EmbeddedPicture?
        var owner: String
        var members: [String]
        var roles: [Role] = []
        var emojis: [EmbeddedPicture] = []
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
            status: ("🎒", "packing for Saturday")),
        Person(
            username: "jonas", name: "Jonas", pronouns: "he/him",
            bio: "Mountain guide. I answer after dark.", accent: 0x3C5A8C, status: ("⛰️", "on the ridge till 5")),
        Person(
            username: "maren", name: "Maren", pronouns: "she/her",
            bio: "Guide and map maker. Slow on purpose.", accent: 0xB4533C),
        Person(
            username: "aylin", name: "Aylin", pronouns: "she/her", bio: "I photograph things that hold still.",
            accent: 0x7A5AA6, status: ("📷", "sorting 900 pictures")),
        Person(
            username: "tom", name: "Tom", pronouns: "he/him", bio: "If it rattles, I have a spanner for it."),
        Person(
            username: "lin", name: "Lin", pronouns: "they/them",
            bio: "Botanist. Will stop for every lichen, please walk around me.", status: ("🌿", "back after lunch")),
        Person(
            username: "sofia", name: "Sofia", pronouns: "she/her", bio: "Violin on weekdays, boots on weekends.",
            status: ("🎻", "rehearsal, no calls")),
        Person(
            username: "oskar", name: "Oskar", bio: "I carry the heavy things."),
        Person(
            username: "piotr", name: "Piotr", pronouns: "he/him", bio: "Trains, timetables, trail running."),
        Person(
            username: "yusuf", name: "Yusuf", pronouns: "he/him", bio: "Bread at 1,900 metres. يوسف",
            status: ("🍞", "the dough is rising")),
        Person(
            username: "greta", name: "Greta Huber", pronouns: "sie/ihr",
            bio: "Hüttenwartin seit 1994. Schuhe bitte draußen lassen.", accent: 0x8C6244),
        Person(
            username: "ravi", name: "Ravi", pronouns: "he/him", bio: "Sensors, solder and small Python scripts.",
            status: ("🔧", "waiting for a parcel")),
        Person(
            username: "bea", name: "Bea", pronouns: "she/her", bio: "New here, new boots, first blisters."),
    ]

    static let guilds = [hutClub, press, choir]

    private static let everybody = people.map(\.username)

    private static let hutClub = Guild(
        name: "Larch Hut Club", description: "Thirteen people, one hut, one stove.", badge: "hut_badge", owner: "nia",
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
        emojis: ["hut", "marmot", "kettle"], invite: "larchhut",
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
        name: "Paper & Press", description: "A shared letterpress in a back yard.", badge: "press_badge",
        owner: "aylin",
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
