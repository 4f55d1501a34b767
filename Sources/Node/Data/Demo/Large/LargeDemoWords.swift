import FluxCore

/// The made-up names and texts of ``LargeDemo``.
enum LargeDemoWords {
    static let crafts = list(
        """
        Woodwork|Electronics|Sewing|3D printing|Bicycles|Pottery|Gardening|Baking|Metalwork|Knitting|Photography|Radio|Robots
        Leather|Bookbinding|Synthesizers|Model railways|Keyboards|Furniture restoration|Boats|Clocks|Glass|Jewellery|Weaving
        Letterpress|Telescopes|Kites|折り紙|Керамика
        """)

    static let otherRoles = list(
        """
        she/her|he/him|they/them|Europe|Americas|Asia|Africa|Oceania|Deutsch|Español|Français|Português|日本語|한국어|العربية|Українська
        Event pings|Swap pings|Newsletter|Students|Teachers|Night owls 🦉|Tool lenders|Translators|Supporters|Mentors|OG
        Volunteers of the Saturday repair café and the tool library
        """)

    static let rooms = list("chat|questions|projects|tools|materials|finished|mistakes|reading|swap|challenges")

    /// Distinct for numbers below 290.
    static func guild(_ number: Int) -> String {
        "\(towns[number % towns.count]) \(crafts[number % crafts.count])"
            + ["", " Club", " and Friends Evening Society"][number % 3]
    }

    /// The username may be taken. It leaves room for digits.
    static func person(using random: inout SplitMix64) -> (username: String, name: String?) {
        let (given, family) = (givenNames.any(using: &random), familyNames.any(using: &random))
        let handle = moods.any(using: &random) + "_" + animals.any(using: &random)
        return switch Int.random(in: 0..<10, using: &random) {
        case 0...3: ("\(given).\(family)".lowercased(), "\(given) \(family)")
        case 4...5: ((given + family.prefix(1)).lowercased(), given)
        case 6...7: (handle, nil)
        default: (handle, otherName(beside: given, using: &random))
        }
    }

    /// The list is short, so most of its names follow a given name. Otherwise hundreds of namesakes would head the member list.
    private static func otherName(beside given: String, using random: inout SplitMix64) -> String {
        let name = otherNames.any(using: &random)
        return given == givenNames[0] ? name : String("\(given) \(name)".unicodeScalars.prefix(32))
    }

    static func text(using random: inout SplitMix64) -> String {
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<25: remarks.favorite(using: &random)
        case 25..<30: fill(otherLanguages, using: &random)
        case 30..<32: fill(formatted, using: &random)
        case 32..<38: (0..<3).map { _ in fill(sentences, using: &random) }.joined(separator: " ")
        default: fill(sentences, using: &random)
        }
    }

    static func title(using random: inout SplitMix64) -> String { fill(titles, using: &random) }

    /// Picks a pattern, and replaces each `%name%` in it.
    private static func fill(_ patterns: [[String]], using random: inout SplitMix64) -> String {
        patterns.any(using: &random).map { part in
            switch part {
            case "number": String(Int.random(in: 2...60, using: &random))
            case "model": ["K", "MX", "TR"].any(using: &random) + String(Int.random(in: 100...999, using: &random))
            default: blanks[part]?.favorite(using: &random) ?? part
            }
        }.joined()
    }

    private static func list(_ text: String) -> [String] { text.split { $0 == "|" || $0 == "\n" }.map(String.init) }

    private static func patterns(_ texts: [String]) -> [[String]] {
        texts.map { $0.split(separator: "%" as Character).map(String.init) }
    }

    private static let towns = list("Leeds|Graz|Porto|大阪|Nairobi|Québec|Львів|Pune|São Paulo|Tromsø")

    private static let givenNames = list(
        """
        Ada|Ahmed|Aiko|Alex|Amara|Ana|Anders|Arjun|Bo|Camille|Carlos|Chen|Chiara|Dara|Diego|Elif|Emeka|Emma|Farah|Felix|Freya|Hana
        Hugo|Ines|Ivan|Jamal|Jo|Kai|Kofi|Lars|Leila|Luca|Mateo|Maximilian|Mei|Mina|Nadia|Noah|Olga|Omar|Priya|Quinn|Rosa|Sam|Tariq
        Thandi|Uma|Vera|Wanjiru|Ximena|Yuki|Zoe
        """)

    private static let familyNames = list(
        """
        Abara|Alvarez|Bakker|Berg|Bianchi|Castillo|Costa|Demir|Dubois|Eriksen|Fischer|Garcia|Haddad|Horvat|Ito|Iyer|Jansen|Kaya|Khan
        Kim|Kowalski|Laine|Li|Mensah|Moreau|Murphy|Nakamura|Ng|Novak|Okafor|Papadopoulos|Patel|Petrov|Quispe|Rahman|Rossi|Santos
        Schneider|Silva|Tanaka|Tran|Usman|Varga|Venkataraman|Walker|Xu|Yilmaz|Zulu
        """)

    private static let otherNames = list(
        """
        さくら|田中 健太|ゆうき@木工|王小明|陈静|李|김민준|하늘|Олена Коваль|Дмитрий|Саша|Νίκος|Ελένη Παππά|ليلى حسن|يوسف|نور الدين|נועה|אבי לוי
        अनन्या शर्मा|रोहन|கவிதா|สมชาย|ნინო|Անի|ሰላም|Nguyễn Thị Hương|Zoë|Søren Ødegård|Łukasz|Çağla|José María|Þóra|J|x|!mo|🦊|✨ mo ✨
        María de los Ángeles Etxeberria|Wolfgang von Hinterwaldkirchen|measured once and had to recut|WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW
        """)

    private static let moods = list(
        """
        rusty|quiet|sleepy|brave|tiny|lucky|dusty|wobbly|copper|mossy|odd|patient|crooked|sunny|woolly|amber|nimble|grumpy|salty|foggy
        velvet|early|hasty|indigo|jolly|keen|feral|upbeat|zesty|plain
        """)

    private static let animals = list(
        """
        otter|heron|badger|moth|fox|wren|newt|yak|lynx|crab|beaver|magpie|gecko|walrus|finch|mole|hare|squid|bison|puffin|tapir|owl
        marten|koala|toad|llama|ibis|eel|wombat|stoat
        """)

    private static let blanks = [
        "thing": list(
            """
            lamp|shelf|frame|box|stool|drawer|bench|handle|lid|clock|speaker|planter|keyboard|bowl|cabinet|tripod|birdhouse|loom|kite
            chessboard|trailer|lantern|canoe|sundial|metronome|wheelbarrow|kaleidoscope|harmonium
            """),
        "material": list(
            "plywood|oak|steel|brass|pine|aluminium|leather|walnut|acrylic|copper|linen|cork|bamboo|felt|resin|slate|pewter"
        ),
        "tool": list(
            "drill|saw|clamp|chisel|file|sander|router|lathe|soldering iron|heat gun|plane|laser cutter|scraper|spokeshave"
        ),
        "fault": list("cracked|warped|came loose|started to squeak|split|jammed|fell apart|went sticky|faded|buckled"),
        "when": list("yesterday|today|last night|this morning|last week|on Sunday|over the winter|after the move"),
        "town": towns,
    ]

    private static let remarks = list(
        """
        thanks!|nice|same here|oh that's clever|yes|good morning|😂|looks great|no idea, sorry|that worked, thank you|pictures please
        welcome!|ouch|I'll try that tonight|how long did it take?|agreed|back in ten minutes|🎉🎉|not again|well, now I want one
        """)

    private static let sentences = patterns(
        list(
            """
            Finally finished the %material% %thing% %when%.|My %thing% %fault% %when%, any ideas?|Has anyone tried a %tool% on %material%?
            I'd use %material% for the %thing%, it forgives more.|Go slowly with the %tool% and test on a scrap first.
            It took %number% hours, mostly sanding.|Is %number% mm thick enough for a %thing%?|The %model% is a decent %tool% for the money.
            Does anybody near %town% have a %tool% I could borrow?|Found a %thing% on the street %when% and carried it home.
            Mine %fault% too, until I switched to %material%.|I have %number% offcuts of %material% to give away.
            You don't need a %tool% for that.|My grandmother's %thing% has lasted %number% years.|Where do you all buy %material%?
            Let it dry for %number% minutes before you touch it.|Looking for the manual of a %model%.|That %thing% is beautiful.
            We were %number% people at the %town% meetup %when%.|Measured twice and still cut the %material% too short.
            """))

    private static let otherLanguages = patterns(
        list(
            """
            Hat jemand Erfahrung mit der %model%?|Nach %number% Stunden ist das Regal endlich fertig.|¿Alguien sabe dónde comprar madera en %town%?
            J'ai réparé la lampe en %number% minutes.|Ficou ótimo, parabéns!|棚を作るのに%number%時間かかりました。|这个工具很好用，我用了%number%年。
            의자를 %number%일 만에 완성했어요|Подскажите, чем лучше склеить дуб?|عمل رائع، كم استغرق من الوقت؟|यह बहुत सुंदर बना है
            """))

    private static let formatted = patterns([
        "**Shopping list**\n- %material%, %number% mm\n- a new %tool%\n- more glue",
        "> just use a %tool%\nI did, and the %thing% %fault%.", "Guess what it cost: ||%number% euros|| in total",
        "```python\nwidth = %number%\nprint(width * 25.4)\n```\nThat gives millimetres.",
    ])

    private static let titles = patterns(
        list(
            """
            My %material% %thing% %fault%|Which %tool% for %material%?|Build log: %thing% in %material%|Spare parts for the %model%
            Meetup in %town%|First %thing%|How do I save a %thing% that %fault% %when%, without buying a %tool%?|%model%の使い方
            """))
}

extension Array {
    /// A random element of an array that is not empty.
    fileprivate func any(using random: inout SplitMix64) -> Element { self[Int(random.next() % UInt64(count))] }

    /// The same, but the first elements are common and the last ones rare.
    func favorite(using random: inout SplitMix64) -> Element {
        self[Int(random.next() % (1 + random.next() % UInt64(count)))]
    }
}
