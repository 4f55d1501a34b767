import FluxCore
import Foundation
import NIOPosix
import Testing

@testable import FluxPlugins

/// The `flux` table, in a real worker.
@Suite(.timeLimit(.minutes(5))) struct LuaLibraryTests {
    @Test func functionsReturnWhatTheReferenceSays() async {
        let cases = [
            ("flux.format('{a} {b} {c} {d}', { a = '*{b}*', b = flux.mention('5'), c = -1 })", #"\*{b}\* <@5> -1 {d}"#),
            ("flux.escape('<@&5> @everyone')", "\\<@\u{200B}&5\\> @\u{200B}everyone"),
            (#"flux.escape('- a\n1. [b](https://c)')"#, "\\- a\n1\\. \\[b\\](https\\://c)"),
            ("flux.format('{a} {b}', { a = '1.', b = '1.5' })", #"1\. 1.5"#),
            ("'to ' .. flux.mention('5'), { flux.raw('*') }", #"to <@5> ["*"]"#),
            ("flux.time('1970-01-02T01:00:00.5+01:00'), flux.time('soon')", "86400 nil"),
            ("flux.timestamp(86400)", "1970-01-02T00:00:00Z"),
            ("flux.fold('Ώρα ŒUVRE Straße ΟΔΟΣ οδος İı It’s ！Ａ ﬁ')", "ώρα œuvre strasse οδοσ οδοσ ii it's !a fi"),
            ("table.concat(flux.words(' ¿Qué?hi👋🏽 c++\u{A0}हिन्दी 请帮ok'), '|')", "¿|Qué|?|hi|👋🏽|c|+|+|हिन्दी|请|帮|ok"),
            (#"table.concat(flux.words('🇩🇪🇫🇷👩‍💻a\xFFb'), '|'), #flux.words('')"#, "🇩🇪|🇫🇷|👩‍💻|a|\u{FFFD}|b 0"),
            ("#flux.words(('.'):rep(1 << 20)), pcall(flux.fold, ('.'):rep(1 << 21)) == false", "1048576 true"),
            ("flux.url_encode('é /')", "%C3%A9%20%2F"),
            ("flux.json.encode({ 6 / 2, 0.1, {}, flux.null })", "[3,0.1,[],null]"),
            (#"flux.json.decode('"\\ud83d\\ude00\\ud83d"'), ('é'):sub(1, 1)"#, "😀\u{FFFD} \u{FFFD}"),
            ("flux.json.decode('[1,]')", "nil invalid JSON at byte 4"),
            ("flux.json.decode(('['):rep(100000))", "nil the JSON is nested too deeply"),
            ("flux.xml.decode(' <a>&lt;&eacute; & <b><![CDATA[&amp;]]></b></a>').text", "<é & &amp;"),
            ("flux.xml.decode([[<a><m:b c='1&amp;2&3'/></a>]]).children[1].attributes.c", "1&2&3"),
            ("flux.xml.decode([[<?xml version='1.0' encoding='latin1'?><m:é/>]]).name", "m:é"),
            ("flux.xml.decode([[<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>]]).text", "&b;"),
            ("flux.xml.decode(('<a>'):rep(100000))", "nil the XML is nested too deeply"),
        ]
        let worker = PluginWorker(handler: cases.map { "print(\($0.0))\n" }.joined())
        defer { worker.stop() }
        #expect(await worker.outcome().printed == cases.map(\.1))
    }

    @Test(arguments: [
        ("error('a\\27b', 0)", "a b"),
        ("error({})", "the handler raised a table value as an error"),
        ("flux.storage:get('key')", "refused"),
        ("flux.storage.get('key')", "call storage with a colon, as in flux.storage:get(key)"),
        ("flux.send(nil, 'text')", "the channel's id must be a string, not nil"),
        ("event.own = event flux.json.encode(event)", "a table contains itself, or is nested too deeply"),
        ("flux.json.encode({ 1, a = 2 })", "a table must be a list without gaps, or have only strings as keys"),
        ("print(('x'):rep(1 << 20))", "the value has more than 1 MiB as JSON"),
    ])
    func anErrorNamesItsLine(script: String, message: String) async {
        let worker = PluginWorker(handler: "\n\(script)\n")
        defer { worker.stop() }
        let outcome = await worker.outcome { .failure(CallFailure("refused")) }
        #expect(outcome.failure == HandlerFailure(kind: .error, message: "main.lua:2: \(message)"))
    }

    @Test func aRefusedReplyNamesTheFieldAndHidesTheToken() async {
        let worker = PluginWorker(handler: "flux.reply(event, { content = 'a', ephemeral = true })")
        defer { worker.stop() }
        let body: JSON = ["errors": ["data": ["content": ["_errors": [["message": "Too long."]]]]]]
        let outcome = await worker.outcome(of: ["id": "5", "token": "secret"]) {
            .success(["status": 400, "body": body])
        }
        let sent: JSON = ["data": ["content": "a", "flags": 64], "type": 4]
        #expect(outcome.calls.first?["request"]?["body"] == sent)
        let message = "main.lua:1: data.content: Too long. (status 400 from POST /interactions/5/TOKEN/callback)"
        #expect(outcome.failure?.message == message)
    }

    @Test func everyNameAndEventIsDocumented() async throws {
        let root = URL(filePath: #filePath).deletingLastPathComponent().path + "/../.."
        let reference = try String(contentsOfFile: root + "/docs/plugins/reference.md", encoding: .utf8)
        let annotations = try String(contentsOfFile: root + "/plugins/flux.lua", encoding: .utf8)
        let listing = "for name in pairs(flux) do print(name) end"
        let (real, annotated) = (PluginWorker(handler: listing), PluginWorker(handler: "\(annotations)\n\(listing)"))
        defer { for worker in [real, annotated] { worker.stop() } }
        let names = await real.outcome().printed.sorted()
        #expect(names.contains("send"))
        #expect(await annotated.outcome().printed.sorted() == names)
        for name in names.map({ "flux.\($0)" }) + PluginEvents.names {
            #expect(reference.contains("`\(name)"))
        }
    }

    @Test func interactionsReachTheirHandlers() async {
        let worker = PluginWorker(
            main: """
                flux.command("warn add", function(_, options) print(options) end)
                flux.component("form", function(_, argument, fields) print(argument, fields.a, fields.b) end)
                """)
        defer { worker.stop() }
        func interact(_ type: JSON, _ data: JSON) async -> PluginWorker.Outcome {
            await worker.outcome(of: ["type": type, "data": data], event: "INTERACTION_CREATE")
        }
        let add: JSON = ["type": 1, "name": "add", "options": [["type": 5, "name": "loud", "value": false]]]
        #expect(await interact(2, ["name": "warn", "options": [add]]).printed == [#"{"loud":false}"#])
        let rows: JSON = [
            ["components": [["custom_id": "a", "value": "x"]]], ["component": ["custom_id": "b", "value": "y"]],
        ]
        #expect(await interact(5, ["custom_id": "form:1:2", "components": rows]).printed == ["1:2 x y"])
        #expect(await interact(3, ["custom_id": "form"]).printed == ["nil nil nil"])
        #expect(await interact(2, ["name": "ban"]).failure?.message == #"the plugin has no flux.command("ban", ...)"#)
    }

    @Test(arguments: [
        ("unused.lua", "\nx = = 1", "unexpected symbol near '='"),
        ("main.lua", "\nrequire('other')", "the plugin has no file other.lua"),
        ("main.lua", "\nlocal _ = flux.settings.a", "this works only inside a handler, such as that of CONFIGURE"),
        ("main.lua", "\nflux.on('THREAD_CREATE', print)", "THREAD_CREATE is not among the events in plugin.yaml"),
    ])
    func newCodeIsChecked(file: String, source: String, message: String) async throws {
        var files = [
            "plugin.yaml":
                "{api: 1, id: sample, name: Sample, version: 1.0.0, description: A, events: [MESSAGE_CREATE]}",
            "main.lua": "flux.on('MESSAGE_CREATE', print) flux.on('CONFIGURE', print)",
        ]
        try await PluginWorker.check(files, on: MultiThreadedEventLoopGroup.singleton)
        files[file] = source
        await #expect(throws: PluginProblem(file: file, line: 2, message: message)) {
            try await PluginWorker.check(files, on: MultiThreadedEventLoopGroup.singleton)
        }
    }
}
