import FluxCore
import Foundation
import NIOCore
import Testing

@testable import FluxPlugins

/// The limits and the life of a real worker process.
@Suite(.timeLimit(.minutes(5))) struct WorkerTests {
    @Test(arguments: [
        ("while true do end", "main.lua:1: the handler used more than 1 s"),
        ("local text = 'x' while true do text = text .. text end", "32 MiB"),
        ("while true do pcall(function() while true do end end) end", "processor time"),
        ("string.find(('a'):rep(2000), '.-.-.-.-b')", "processor time"),
        ("setmetatable({}, { __gc = function() while true do end end }) collectgarbage()", "processor time"),
        ("local function deeper() return 1 + deeper() end deeper()", "the handler used more"),
        ("local function deeper() string.gsub('a', '.', deeper) end deeper()", "stack overflow"),
        ("while true do pcall(print, 1) end", "more than 1000 calls"),
    ])
    func aRunawayIsStoppedWhileAnotherGuildGoesOn(script: String, reason: String) async {
        let worker = PluginWorker(handler: "if event.runaway then \(script) end flux.storage:get('key')")
        defer { worker.stop() }
        var runaway = PluginWorker.Outcome()
        let waiting = await worker.outcome {
            runaway = await worker.outcome(of: ["runaway": true], guild: 2)
            return .success(nil)
        }
        #expect(runaway.failure?.message.contains(reason) == true)
        #expect(runaway.failure?.kind == (reason == "stack overflow" ? .error : .limit))
        #expect(waiting.failure == nil)
        #expect(await worker.outcome(guild: 2).failure == nil)
    }

    @Test func aStateBelongsToOneGuildAndRevision() async {
        let worker = PluginWorker(handler: "count = (count or 0) + 1 print(flux.guild_id, count, flux.settings.word)")
        defer { worker.stop() }
        #expect(await worker.outcome().printed == ["1 1 nil"])
        #expect(await worker.outcome(guild: 2).printed == ["2 1 nil"])
        #expect(await worker.outcome().printed == ["1 2 nil"])
        #expect(await worker.outcome(revision: 1, settings: ["word": "new"]).printed == ["1 1 new"])
        worker.forget(Snowflake(2))
        let running = await worker.outcome(guild: 2) {
            worker.forget(Snowflake(2))
            return .success(nil)
        }
        #expect(running.printed == ["2 1 nil"] && running.failure == nil)
        #expect(await worker.outcome(guild: 2).printed == ["2 1 nil"])
    }

    @Test func theLeastRecentlyUsedStatesAreDropped() async {
        let worker = PluginWorker(handler: "print(kept ~= nil) kept = kept or ('x'):rep(1 << 20)")
        defer { worker.stop() }
        _ = await worker.outcome()
        for guild in UInt64(2)...10 {
            _ = await worker.outcome(guild: guild)
            #expect(await worker.outcome().printed == ["true"])
        }
        #expect(await worker.outcome(guild: 2).printed == ["false"])
    }

    @Test func handlersOfManyGuildsGetTheirOwnAnswers() async {
        let worker = PluginWorker(handler: "print(flux.guild_id, #flux.storage:get('key'))")
        defer { worker.stop() }
        await withDiscardingTaskGroup { group in
            for guild in 1...60 {
                group.addTask {
                    let text = String(repeating: "x", count: guild * 1000)
                    let outcome = await worker.outcome(guild: UInt64(guild)) { .success(.string(text)) }
                    #expect(outcome.printed == ["\(guild) \(guild * 1000)"])
                }
            }
        }
    }

    @Test func theProcessIsConfinedAndEndsOnStop() async throws {
        let worker = PluginWorker(
            handler: "print(io or os or debug or package or coroutine or load or loadfile or dofile)")
        #expect(await worker.outcome().printed == ["nil"])
        let process = try #require(await worker.processID())
        let status = try String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8)
        #expect(status.contains("Seccomp:\t2") && status.contains("NoNewPrivs:\t1"))
        worker.stop()
        #expect(await worker.outcome().failure?.kind == .interrupted)
        while kill(process, 0) == 0 { try await Task.sleep(for: .milliseconds(10)) }
    }

    @Test(arguments: [SIGKILL, SIGSTOP]) func aProcessThatDiesOrHangsIsReplaced(signal: Int32) async throws {
        let worker = PluginWorker(handler: "print(1)")
        defer { worker.stop() }
        let outcome = await worker.outcome {
            worker.eventLoop.execute {
                guard let process = worker.process.value else { return }
                kill(process.id, signal)
                guard signal == SIGSTOP else { return }
                worker.eventLoop.scheduleTask(in: .milliseconds(50)) { process.checkProgress(at: .now() + .hours(1)) }
            }
            return .success(nil)
        }
        #expect(outcome.failure?.kind == .interrupted)
        #expect(await worker.outcome().failure == nil)
    }

    @Test func pcallDoesNotCatchCancellation() async {
        let worker = PluginWorker(handler: "pcall(print, 1) print(2)")
        defer { worker.stop() }
        let outcome = await Task {
            await worker.outcome {
                withUnsafeCurrentTask { $0?.cancel() }
                return .success(nil)
            }
        }.value
        #expect(outcome.printed == ["1"] && outcome.failure?.kind == .interrupted)
    }
}
