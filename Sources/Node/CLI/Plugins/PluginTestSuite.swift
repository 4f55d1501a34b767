import FluxConfiguration
import FluxCore
import FluxPlugins
import NIOPosix

/// A plugin with its test.lua, which runs in a worker of its own under the Lua library in `CPluginFiles`.
struct PluginTestSuite: Sendable {
    let names: [String]
    private let code: PluginCode
    private let files: [String: String]

    /// Finds the tests and any syntax error, before a node is started.
    init(_ folder: PluginFolder, filter: String?) async throws {
        code = try await PluginCode(checking: folder.read())
        var files = code.files.merging(EmbeddedFiles.folders["testing", default: [:]]) { $1 }
        files[PluginCode.mainFile] = "require('flux-test') require('test')"
        files[PluginCode.testFile] = try folder.read(PluginCode.testFile)
        var found: [String] = []
        do {
            try await Self.run("LIST_TESTS", [:], in: files) { name, arguments in
                if name == "found" { found.append(arguments.text("name")) }
                return .null
            }
        } catch {
            throw CommandFailure(.failure, error.message)
        }
        guard !found.isEmpty else {
            throw PluginProblem(file: PluginCode.testFile, message: "there is no test(\"name\", function(t) ... end)")
        }
        self.files = files
        names = found.filter { name in filter.map { name.contains($0) } ?? true }
    }

    /// Prints each result, and returns how many tests passed.
    func run(on node: TemporaryNode, timeout: Int) async throws -> Int {
        try await node.install(code)
        var passed = 0
        for name in names {
            let test = try await PluginTest(of: code.manifest.id, on: node)
            var failure: String?
            do {
                let input = test.scene.overlaid(with: ["name": .string(name), "timeout": JSON(timeout)])
                try await Self.run("RUN_TEST", input, in: files, answer: test.answer)
            } catch {
                failure = error.message
            }
            let log = await test.finish()
            try Task.checkCancellation()
            if failure == nil, !test.hasReadLog, log.contains(where: { $0["level"] == "error" }) {
                failure = "the plugin logged an error"
            }
            PluginOutput.say("\(failure == nil ? "ok  " : "FAIL")  \(code.manifest.id): \(name)")
            if let failure {
                for line in [failure] + log.map(PluginOutput.line) { PluginOutput.say("      " + line) }
            } else {
                passed += 1
            }
        }
        return passed
    }

    private static func run(
        _ event: String, _ body: JSON, in files: [String: String], answer: (String, JSON) async throws -> JSON
    ) async throws(HandlerFailure) {
        let worker = PluginWorker(files: files, on: MultiThreadedEventLoopGroup.singleton, callLimit: 100_000)
        defer { worker.stop() }
        let context = PluginContext(guildID: Snowflake(1), botID: Snowflake(1), revision: 0, settings: [:])
        try await worker.run(event, body.encoded(), in: context) { name, arguments in
            do { return .success(try await answer(name, arguments)) } catch { return .failure(CallFailure("\(error)")) }
        }
    }
}
