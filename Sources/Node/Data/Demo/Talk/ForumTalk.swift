/// The hut club's forum.
extension DemoCommunity {
    struct Post {
        var title: String
        var tags: [String] = []
        var isPinned = false
        /// Which line of the talk is marked as the answer.
        var answer: Int?
        var talk: String
    }

    static let forumGuidelines = "One question a post. Look for it first, and mark the answer that helped you."
    static let forumTags = [("Gear", "🎒"), ("Routes", "🥾"), ("The hut", "🔥"), ("Beginners", "🌱")]

    static let posts = [
        Post(
            title: "Read this before your first night at the hut", tags: ["The hut", "Beginners"], isPinned: true,
            talk: """
                == 8w tue 19:00
                nia: Bring a sleeping bag liner, a head torch and cash for the box. Everything else is up there.

                  If something is unclear, make a post here. Somebody else has wondered too.
                * 👍 greta tom maren lin
                """),
        Post(
            title: "The stove smokes when I light it", tags: ["The hut"], answer: 2,
            talk: """
                == 5w sat 17:40
                oskar: Dry wood, vent open, and the whole room is grey within a minute. What am I doing wrong?
                * 👍 yusuf piotr
                piotr: Same here last month. It stopped after a while.
                tom: The flue is cold, so the air in it sinks. Open a window a little and burn a sheet of newspaper high up in the \
                firebox first. Then light the wood.
                * 🔥 oskar greta nia
                oskar: Worked at once. Thank you!
                """),
        Post(
            title: "Is the lake path safe after rain?", tags: ["Routes"], answer: 1,
            talk: """
                == 3w thu 12:15
                aylin: I would like this view again, but the forecast is wet until Friday.
                * file lake.png The lake below the hut
                * 👍 lin sofia
                jonas: Yes, except for the slabs behind the second bridge. Take the upper fork there; it costs ten minutes.
                aylin: Upper fork it is.
                """),
        Post(
            title: "How do I stop getting blisters in new boots?", tags: ["Gear", "Beginners"], answer: 1,
            talk: """
                == 4d 20:05
                bea: Both heels, after two hours. Are the boots wrong, or am I?
                * 👍 ravi
                maren: Neither. Tape the heels before you start, wear a thin sock under a thick one, and lace tighter for the way up.
                * ❤️ bea
                lin: And stop as soon as it feels warm, not when it hurts.
                """),
        Post(
            title: "Where is the best place to see the stars?", tags: ["Routes"],
            talk: """
                == 2d 21:30
                sofia: Aylin took this one somewhere above the hut. I would like to find the spot without falling off anything.
                * file stars.png The night sky above the ridge
                * 👍 aylin bea ravi
                ravi: My station says that Saturday night will be clear.
                """),
        Post(
            title: "Which head torch lasts a whole winter weekend?", tags: ["Gear"],
            talk: """
                == 50m
                yusuf: Mine gives up in the cold before the bread is in the oven. What do you all use?
                """),
    ]
}
