import FluxCore
import NIOHTTP1
import Testing

@testable import FluxOutgoing
@testable import FluxPlugins

@Suite struct PluginFetcherTests {
    private let now = ContinuousClock.now

    private func response(_ headers: HTTPHeaders, status: Int = 200) throws -> FetchResponse {
        try FetchResponse(OutgoingResponse(status: status, headers: headers, body: [65]), limit: .whole(atMost: 9))
    }

    @Test func aHostsTurnsAreSpacedAndItsQueueIsBounded() throws {
        var pace = FetchPace()
        let (busy, other) = try (#require(WebAddress("https://a.example")), #require(WebAddress("https://b.example")))
        let turns = (0..<5).map { _ in pace.takeTurn(at: busy, from: now, within: .seconds(1)) }
        #expect(turns.map { $0.turn - now } == [0, 500, 1000, 1500, 1500].map { Duration.milliseconds($0) })
        #expect(turns.map(\.isTaken) == [true, true, true, false, false])
        #expect(pace.takeTurn(at: other, from: now, within: .zero).isTaken)
    }

    @Test func aLongHoldStaysWithItsAddressAndItsBot() throws {
        var pace = FetchPace()
        let page = try #require(WebAddress("https://a.example/1"))
        let other = try #require(page.resolving("2"))
        pace.hold(page, for: UserID(7), status: 429, from: now, delay: .seconds(7_200))
        #expect(pace.hold(on: other, for: UserID(7), at: now + .seconds(599)) != nil)
        #expect(pace.hold(on: other, for: UserID(7), at: now + .seconds(600)) == nil)
        #expect(pace.hold(on: page, for: UserID(7), at: now + .seconds(7_199)) != nil)
        #expect(pace.hold(on: page, for: nil, at: now) == nil)
    }

    @Test func aResponseIsKeptAsItsServerAllows() throws {
        let aged = try response(["Cache-Control": "public, Max-Age=60", "Age": "50"])
        #expect(aged.isFresh(at: aged.receivedAt + .seconds(9)) && !aged.isFresh(at: aged.receivedAt + .seconds(10)))
        let lasting = try response(["Cache-Control": "max-age=999999"])
        #expect(!lasting.isFresh(at: lasting.receivedAt + .seconds(3_600)))
        for control in [
            "private, max-age=60", "no-store", "no-cache, max-age=60", "max-age=-1", "s-maxage=0, max-age=9",
        ] {
            #expect(try !response(["Cache-Control": control]).isCacheable)
        }
        let confirmed = try response(["ETag": "1", "Age": "99"])
            .confirmed(by: response(["Cache-Control": "max-age=5"], status: 304))
        #expect(confirmed.status == 200 && confirmed.text == "A" && confirmed.isFresh(at: confirmed.receivedAt))
    }

    @Test func aTimeZoneSettingTakesOnlyNamesOfZones() {
        let field = PluginSetting(key: "zone", label: "Zone", help: nil, isRequired: true, kind: .timeZone)
        let names = ["UTC", "Europe/Berlin", "Asia/Kolkata", "CET", "GMT+1", "Mars/Base", "../../etc/passwd"]
        let taken = names.filter { PluginSettings(["zone": .string($0)], fields: [field]).errors.entries.isEmpty }
        #expect(taken == Array(names.prefix(3)))
    }
}
