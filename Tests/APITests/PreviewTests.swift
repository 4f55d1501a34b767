import FluxCore
import Testing

@testable import FluxAPI
@testable import FluxCommands
@testable import FluxOutgoing

/// The decisions about link previews, as values. `test_previews.py` tries them against servers.
@Suite(.serialized) struct PreviewTests {
    private let address = WebAddress("https://site.test/news/today?page=2")!

    private func preview(_ html: String) -> LinkPreview {
        LinkPreview(HTMLPage(Array(html.utf8), charset: nil), at: address)
    }

    @Test func openGraphCountsBeforeTwitterAndTheTitle() {
        let page = """
            <!doctype html><TITLE>Plain</TITLE><script>"<meta property='og:title' content='Script'>"</script>
            <!-- <meta property=og:title content=Comment> --><meta name=twitter:title content=Twitter>
            <META PROPERTY="OG:Title" CONTENT=" Fish &amp;\n chips&#x202e; &lt;b&gt; "><meta property=og:title content=Second>
            <meta property=og:description content><meta name=description content='It&#39;s hot'>
            <meta name=theme-color content=#f80><meta name=twitter:card content=summary_large_image>
            <base href=/static/><meta property=og:image content="a b.png?w=1&amp;h=2"><meta property=og:site_name content=Site>
            """
        let expected: JSON = [
            "type": "article", "url": "link", "title": "Fish & chips <b>", "description": "It's hot", "color": 0xFF8800,
            "provider": ["name": "Site"], "thumbnail": ["url": "https://site.test/static/a%20b.png?w=1&h=2"],
        ]
        #expect(preview(page).embed(of: "link") == expected)
        #expect(preview("<svg><title>Icon</title></svg><title>A\0 page</title><title>Other</title>").title == "A page")
        #expect(
            preview("<meta property=og:image content='javascript:alert(1)'><title>\u{200B}</title>") == LinkPreview())
    }

    @Test(
        arguments: [
            ("", nil, [0x47, 0x72, 0xFC, 0xDF, 0x65, 0x80], "Gr\u{FFFD}\u{FFFD}e\u{FFFD}"),
            ("", "latin1", [0x47, 0x72, 0xFC, 0xDF, 0x65, 0x80], "Grüße€"), ("", nil, Array("Grüße".utf8), "Grüße"),
            ("<meta charset=Shift_JIS>", nil, [0x93, 0xFA, 0x96, 0x7B], "日本"),
            ("<meta http-equiv=Content-Type content='text/html; charset=koi8-r'>", nil, [0xE4, 0xC1], "Да"),
            ("<meta charset=utf-8>", "windows-1251", [0xC4, 0x98, 0xE0], "Да"), ("", "nonsense", [0x61], "a"),
            ("<meta charset=cp1251>", nil, [0xC4, 0xE0], "Да"), ("", "ISO_8859-2", [0xB1], "ą"),
            ("\u{FEFF}", "latin1", Array("é".utf8), "Ã©"), ("\u{FEFF}", nil, Array("é".utf8), "é"),
            ("<meta charset=utf-16>", nil, Array("é".utf8), "é"), ("", "utf-8", [0x61, 0xFF], "a\u{FFFD}"),
        ] as [(String, String?, [UInt8], String)])
    func charsetsAreDecoded(head: String, charset: String?, bytes: [UInt8], title: String) {
        #expect(HTMLPage(Array("\(head)<title>".utf8) + bytes + "</title>".utf8, charset: charset).title == title)
    }

    @Test func aHeaderMayDeclareUTF16() {
        let units = "\u{FEFF}<title>é</title>".utf16
        #expect(HTMLPage(units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }, charset: "UTF-16").title == "é")
        #expect(HTMLPage(units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }, charset: "UTF-16").title == "é")
    }

    @Test func entitiesOfHTML5AreDecodedOnce() {
        let found = preview("<title>a&colon;b &amp;colon; &fjlig;&#146; &nothing; &colon</title>&")
        #expect(found.title == "a:b &colon; fj’ &nothing; &colon")
        let image = preview("<meta name=twitter:image:src content='https&colon;&sol;&sol;a.test&sol;b'>").picture
        #expect(image?.address.url == "https://a.test/b")
    }

    @Test func aRefreshLeadsOnFromAPageWithNothingToShow() {
        func redirect(_ content: String, _ more: String = "") -> String? {
            HTMLPage(Array("<meta http-equiv=Refresh content=\"\(content)\">\(more)".utf8), charset: nil).redirect
        }
        for content in ["0;url=/a", "1.5, URL = '/a' x", "10 /a"] { #expect(redirect(content) == "/a", "\(content)") }
        for content in ["0", "300;url=/a", "url=/a", "0;url="] { #expect(redirect(content) == nil, "\(content)") }
        #expect(redirect("0;url=/a", "<meta property=og:title content=Own>") == nil)
    }

    @Test func aPageFillsWhatOEmbedLacks() {
        var card = LinkPreview()
        card.add(oEmbed: ["type": "rich"], html: HTMLPage(Array("<p>Post".utf8), charset: nil), at: address)
        #expect(card.lacksPart)
        card.add(
            page: preview("<title>Sign in</title><meta name=description content=Ad><meta name=og:image content=/a>"))
        #expect(card.title == nil && card.description == "Post" && card.picture?.address.target == "/a")
        #expect(!card.lacksPart)
    }

    @Test func tagsAreFoundAcrossTheParsersBuffers() {
        for padding in 3_930..<4_010 {
            let script = "<script>\(String(repeating: "x", count: padding))</script>"
            let found = preview(
                script + "<meta property=\"og:title\" content=\"日本語 &amp; é😀\"><meta name=description content=後>")
            #expect(found.title == "日本語 & é😀" && found.description == "後", "\(padding)")
        }
    }

    @Test func oEmbedFillsWhatIsMissing() {
        func answer(_ json: JSON, html: String) -> JSON {
            var preview = LinkPreview()
            preview.add(oEmbed: json, html: HTMLPage(Array(html.utf8), charset: nil), at: address)
            return preview.embed(of: "link")
        }
        let clip: JSON = [
            "type": "video", "title": "Clip", "width": 640, "height": -1, "author_name": "Ada", "author_url": "data:,",
        ]
        #expect(
            answer(clip, html: "<iframe src='//player.test/1'></iframe>") == [
                "type": "video", "url": "link", "title": "Clip", "author": ["name": "Ada"],
                "video": ["url": "https://player.test/1", "width": 640],
            ])
        let post = answer(
            ["type": "rich", "title": 5], html: "<blockquote><p>One<br><a href=x>two</a></p>Ada<script>x</script>")
        #expect(post == ["type": "link", "url": "link", "description": "One two"])
        let asked = ["https://m.youtube.com/watch?v=a&t=1", "https://youtube.com.test/"].map {
            OEmbed.address(for: WebAddress($0)!)?.url
        }
        #expect(
            asked == [
                "https://www.youtube.com/oembed?format=json&url=https%3A%2F%2Fm.youtube.com%2Fwatch%3Fv%3Da%26t%3D1",
                nil,
            ])
    }

    /// From RFC 3986, 5.4.
    @Test func referencesAreResolved() {
        let base = WebAddress("http://a/b/c/d;p?q")!
        let cases = [
            "g": "http://a/b/c/g", "./g/": "http://a/b/c/g/", "/g": "http://a/g", "//g": "http://g/",
            "?y": "http://a/b/c/d;p?y",
            "g?y/../x#s": "http://a/b/c/g?y/../x", "": "http://a/b/c/d;p?q", "..": "http://a/b/",
            "../../../g": "http://a/g",
            "g/./h": "http://a/b/c/g/h", "g:h": nil, "HTTPS://g": "https://g/",
        ]
        for (reference, url) in cases { #expect(base.resolving(reference)?.url == url, "\(reference)") }
    }

    @Test func anyPageGivesAnEmbedThatASenderCouldSend() throws {
        var random = SplitMix64(seed: 35)
        let pieces =
            [
                "<title>", "</title>", "<meta property=og:title content=", "<meta property=og:image content=",
                "<base href=",
                "<meta name=description content=", "<meta charset=", "gbk", "<svg>", "</svg>", "<!--", "<script>", "\"",
                ">", " ",
                "&colon;", "&#146;", "&#0;", "&#xD800;", "&", "//", ":", "..", "\0", "\n", "é",
                String(repeating: "\u{301}", count: 300),
            ].map { Array($0.utf8) } + [[0xFF], [0xFE], [0xE3]]
        for _ in 0..<3_000 {
            let bytes = (0..<random.next() % 12).flatMap { _ in pieces.randomElement(using: &random)! }
            let embed = LinkPreview(HTMLPage(bytes, charset: nil), at: address).embed(of: address.url)
            try embed.checkCharacters()
            let sent = try MessageEdit(json: ["embeds": [embed]]).embeds?.arrayValue?.first
            for key in ["title", "description", "thumbnail"] { #expect(sent?[key] == embed[key], "\(bytes)") }
        }
    }

    @Test func oneAuthorFillsNeitherTheQueueNorTheWorkers() {
        func request(by author: UInt64) -> PreviewRequest {
            PreviewRequest(
                Message(
                    id: Snowflake(1), channelID: Snowflake(2), authorID: Snowflake(author), content: address.url,
                    seq: 1, epoch: 1))!
        }
        let queue = PreviewQueue()
        for author in Array(repeating: 1, count: 40) + [2] as [UInt64] { queue.add(request(by: author)) }
        let first = queue.take()
        #expect(first.requests.map(\.author.rawValue) == [1, 2, 1, 1, 1] && first.waiting == 28 && first.dropped == 8)
        queue.finish(first.requests[0])
        #expect(queue.take().requests.count == 1)
        for author in 10..<1_010 as Range<UInt64> { queue.add(request(by: author)) }
        let full = queue.take()
        #expect(full.requests.count == 11 && full.waiting == 1_013 && full.dropped == 3)
    }
}
