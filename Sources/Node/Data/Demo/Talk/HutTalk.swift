/// The conversations in the hut club's first channels and about its trips.
extension DemoCommunity {
    static let welcome = """
        == 9w mon 18:10
        nia: **Welcome to the Larch Hut Club** :hut:

          We look after one old hut at 1,900 m, and each other on the way there.

          - Tours are in #saturday-tour. Say yes only if you mean yes.
          - Something drips? #repairs
          - Book a bed on the [calendar](https://example.org/larch-hut/calendar), then tell the wardens.

          > Leave the hut as you would like to find it, with dry wood by the stove.
        * ❤️ greta tom aylin maren
        * pinned nia
        greta: Und bitte: *Schuhe draußen lassen.* Danke.
        * 🥾 tom oskar nia
        == 7w tue 19:40
        ravi joined
        ravi: hello! I was told there is a roof that needs a thermometer
        tom > ravi: There is a roof. Whether it holds a thermometer we shall find out.
        * 😂 ravi nia maren
        == 6w wed 17:25
        yusuf joined
        yusuf: Hi all. Oskar says you have an oven and nobody who uses it?
        oskar: I said what I said
        * 🍞 nia lin greta oskar
        == 6d 18:02
        bea joined
        nia: Welcome @bea! Maren takes beginners along on Saturdays, it is the best way to meet everybody.
        bea: thank you! I have boots. That is all I have so far :)
        maren > bea: Boots are most of it. I will lend you the rest.
        * 👋 jonas lin yusuf bea nia
        """

    static let noticeBoard = """
        == 8w fri 16:30
        greta: Der Kaminkehrer kommt am Dienstag um neun. Wer oben ist, macht bitte auf und gibt ihm Kaffee.
        nia: For those without German: the chimney sweep comes on Tuesday at nine. Open the door, give him coffee.
        * ☕ tom greta piotr
        == 5w thu 18:00
        nia: **Work weekend** in the second half of the month. We need
          1. two people on the roof (@tom decides who)
          2. four for the wood
          3. one who cooks and does not mind being praised
        * 🪵 oskar piotr jonas lin
        * 🪓 oskar
        * pinned greta
        yusuf: 3, please
        * 🎉 nia oskar tom greta
        == 2w sun 19:15
        nia: Wood is in, roof is tight, nobody fell off anything. 214 hours between twelve people. Thank you, all of you.
        * ❤️ greta tom maren jonas aylin lin yusuf ravi
        * :hut: oskar piotr sofia
        == 4d 17:00
        nia: The path from the lower station is closed until the footbridge is mended. Use the forest road, it takes 20 \
        minutes more. Details in #route-reports.
        * 👍 jonas maren bea aylin piotr
        * edited
        """

    static let saturdayTour = """
        == 3w thu 17:04
        jonas: Saturday: the lake, easy, 9 km and 420 m up. Good for knees and for people who like lunch.
        * 👍 lin aylin sofia piotr nia oskar
        lin: in! can we go by the bog, there may still be sundew
        jonas > lin: We can go by the bog. We cannot *stay* in the bog.
        * 😂 maren lin aylin nia
        sofia: I have to be back by six, rehearsal
        piotr: 08:12 from platform 3, change at the mill. I checked, it is the one with the ski rack, so bags fit.
        * 🚆 nia lin
        == 2w thu 16:48
        maren: This Saturday I take the beginners round the alp. Two hours, then cake.
        nia: Which cake
        maren > nia: That is not how cake works. You walk, then you find out.
        * 🍰 nia yusuf lin oskar
        == 2d 17:04
        jonas: Next one is the **south ridge**. Dry rock, some wind from noon on. Who comes?
        * 👍 maren tom aylin nia oskar piotr
        * 🙏 bea lin
        jonas: Track for your watch, 11.4 km and 870 m up:
        * file south-ridge.gpx
        jonas: And for everybody else:
        * file route.png The way over the south ridge, drawn in red on a map with contour lines
        * pinned maren
        maren > jonas: Then we meet at `07:40` at the lower station. The hut has 9 places, I put us down for 7.
        tom: Bringing the rope. And the short rope, because somebody always asks for the short rope.
        * 😂 jonas maren
        bea: is this one for beginners?
        maren > bea: Not this one, it has two steps where you want your hands free. Next week we do the lake again, that one \
        is yours.
        bea: deal. I will practise on stairs
        * 💪 jonas maren nia tom
        == 38m
        aylin: @nia do you still have the short poles? My sister comes along.
        tom: This was the same ridge last year:
        * file sunset.png Evening over the south ridge, three rows of mountains and a low sun
        * 😍 aylin maren lin sofia jonas
        * ⛰️ jonas maren oskar
        aylin > tom: You took that with a *telephone*?
        """

    static let gearSwap = """
        == 6w sat 10:20
        tom: Two ice axes, older than Oskar, still straight. Free to whoever carries them out of my cellar.
        oskar: I will take them. Out of respect.
        * 🫡 tom
        == 3w mon 20:11
        lin: looking for gaiters, size small. the bog won last time
        sofia > lin: I have a pair in green, you can keep them
        lin: !!! thank you. I bring you moss
        * 🌿 sofia nia
        == 5d 19:30
        piotr: Selling a 38 l rucksack, two seasons, one broken buckle (comes with a new buckle). 40, or a crate of apples.
        greta: Äpfel hätte ich.
        piotr > greta: Sold.
        * 🍎 greta nia yusuf lin
        == 52m
        bea: does somebody have a helmet I could borrow for a month? head size: large, contents: average
        jonas: Third shelf in the hut, the blue one. Ask @nia for the list, she knows who has what.
        """

    static let routeReports = """
        == 5w sun 18:40
        maren: Alp round: dry, well marked, one cow with opinions at the second gate. Go left of her.
        * 🐄 lin tom piotr aylin
        == 3w sun 17:55
        piotr: Lake, clockwise:

          - lower station to bog: 50 min
          - bog: 1 h 10 (Lin)
          - bog to lake: 35 min
          - water 11 °C, Oskar says warm
        * 😂 lin jonas nia tom
        * 🥶 sofia
        lin > piotr: it was a *very* good bog
        == 4d 16:20
        jonas: The footbridge below the lower station has lost its hand rail and two boards. I told the parish. Until it is \
        mended, take the forest road.
        * 👍 nia maren
        jonas: On the map: <https://www.openstreetmap.org/#map=15/46.6200/8.0400>
        nia: Put it on the notice board, thank you!
        == 95m
        maren: Was up there this morning. The parish has been, one board is still missing. Fine for people, not for Oskar with \
        a stove on his back.
        * 😂 tom piotr
        """

    static let photographs = """
        == 7w sun 20:05
        aylin: From the lake, six in the morning. I was the only one awake and I would like that to be noted.
        * file lake.png A still lake at dawn that mirrors the mountains behind it
        * 😍 maren lin sofia nia greta ravi
        * 🏅 jonas
        maren: Noted.
        == 4w sat 22:48
        ravi: 20 seconds, no wind, and the light in the hut is Greta reading
        * file stars.png Stars over a black ridge, one lit window far below
        * ✨ aylin nia sofia lin yusuf
        greta: Ein Krimi. Sehr spannend.
        * 😂 ravi nia tom aylin
        aylin > ravi: This is really good. What did you put the camera on?
        ravi: on a loaf of bread
        yusuf: I wondered about that loaf
        * 🍞 ravi aylin nia oskar
        == 8d 17:30
        aylin: The hut, the morning after the work weekend. New shingles on the left!
        * file morning.png The hut with its red roof on a green meadow, larches on both sides
        * ❤️ greta tom nia oskar maren jonas
        * :hut: greta
        """

    static let smallTalk = """
        == 6w wed 12:31
        sofia: Is it normal that I heard a marmot whistle in the second movement
        maren: Which key?
        sofia: E flat :marmot:
        * 🎶 nia aylin
        * :marmot: lin maren tom ravi
        == 4w fri 21:14
        yusuf: My grandmother has heard about the oven. She sends a message to all of you:
        yusuf: الخبز الجيد يحتاج إلى الوقت، والأصدقاء الطيبون أيضًا.
        yusuf: "Good bread takes time, and so do good friends."
        * ❤️ greta nia maren sofia lin aylin oskar
        greta: Deine Großmutter hat recht. Sag ihr, sie soll uns besuchen.
        == 2w mon 08:55
        piotr: The 08:12 has been renamed 08:14. I need a moment.
        * 🚆 nia maren
        * 🫂 jonas lin
        == 3d 20:40
        tom: What do we call a tour on which nothing goes wrong?
        jonas: Planned by Maren.
        * 😂 nia piotr oskar
        * 😌 maren
        == 70m
        lin: saw a nutcracker hide 14 seeds and then forget three of them. never felt so understood
        * 🐦 aylin bea sofia
        """
}
