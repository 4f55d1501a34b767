import FluxCore
import FluxSecurity
import FluxStore
import Foundation
import Testing

@testable import FluxAPI

struct PushTests {
    @Test func onlyAnActiveDeviceHoldsAPushAndNotForTwoMinutes() {
        #expect(PushTiming.hold(age: 1, isActiveElsewhere: false, audience: 1) == 1)
        for age: Int64 in [2, -300] { #expect(PushTiming.hold(age: age, isActiveElsewhere: false, audience: 1) == nil) }
        for audience in [1, 500, 50_000] {
            var age: Int64 = 2
            while let wait = PushTiming.hold(age: age, isActiveElsewhere: true, audience: audience) { age += wait }
            #expect((100..<120).contains(age))
        }
    }

    @Test func onlyADirectMessageIsRetriedWithoutEnd() {
        #expect(PushTiming.retry(earlierFailures: 9, isDirect: false) != nil)
        #expect(PushTiming.retry(earlierFailures: 10, isDirect: false) == nil)
        #expect(PushTiming.retry(earlierFailures: 10_000, isDirect: true) != nil)
    }

    @Test func aSlowServiceLeavesRoomForOthers() {
        var limits = PushLimits()
        func fill(_ service: String, isBulk: Bool) -> Int {
            (1...1_000).count { (id: UInt64) in
                limits.begin(.init(service: service, login: LoginID(id), isBulk: isBulk))
            }
        }
        let begun = [fill("slow", isBulk: true), fill("slow", isBulk: false), fill("other", isBulk: false)]
        #expect(begun == [128, 128, 256])
        let device = PushLimits.Request(service: "third", login: LoginID(0), isBulk: false)
        let ofDevice = (1...10).count { _ in limits.begin(device) }
        #expect(ofDevice == PushLimits.perDevice)
        limits.end(device)
        #expect(limits.hasRoom(for: device))
    }

    @Test func aPushReadsLikeThePage() throws {
        let file = URL(filePath: #filePath).appending(path: "../../../web/src/core/notifications/examples.json")
            .standardized
        let examples = try #require(JSON.parse(Array(Data(contentsOf: file))).arrayValue)
        let names = PushText.Names(
            users: [UserID(1): "Ada"], roles: [RoleID(2): "Cooks"], channels: [ChannelID(3): "general"])
        for example in examples {
            let text = PushText(PushSummary(example["message"] ?? .null), names: names)
            let wanted = (example["pushed"] ?? example["shown"])?.stringValue
            #expect(text.text == wanted)
            #expect(text.phrases.map(\.json) == example.elements("phrases"))
        }
    }

    @Test(arguments: ["\u{1}a", "🔥", "\"", "<t:253402300799:R>"]) func theLongestPayloadFits(piece: String) throws {
        let (text, id) = (String(repeating: piece, count: 4_000), JSON(Snowflake.maximum))
        let name = String(repeating: "🔥", count: 200)
        let author: JSON = ["id": id, "username": .string(name), "avatar": .string(String(repeating: "a", count: 34))]
        let content = PushContent(
            message: ["id": id, "channel_id": id, "author": author], guildID: .maximum, channelName: name,
            summary: PushSummary(text: text + String(repeating: "<t:253402300799:R>", count: 20)),
            names: .init(guild: name))
        let payload = PushPayload.of(
            content, text: PushText(content.summary, names: content.names), count: 100, mentions: 100, badge: 100_000,
            origin: "https://chat.example")
        let body = try WebPush.encrypt(
            payload.encoded(), for: P256PublicKey(point: P256PrivateKey().point), authSecret: SecureRandom.bytes(16))
        #expect(body.count <= 4_096)
    }

    @Test func aSubscriptionWithADamagedKeyIsRefused() throws {
        var random = SplitMix64(seed: 8_291)
        let good = try P256PrivateKey().point
        for round in 0..<1_000 {
            var point = good
            if round > 0 { point[.random(in: 0..<65, using: &random)] ^= .random(in: 1...255, using: &random) }
            if round % 4 == 1 { point.removeLast(.random(in: 1...65, using: &random)) }
            let keys: JSON = ["p256dh": .string(Base64URL.encode(point)), "auth": "AAAAAAAAAAAAAAAAAAAAAA=="]
            let isRead = (try? PushSubscription(["endpoint": "https://push.example/1", "keys": keys])) != nil
            #expect(isRead == (round == 0))
        }
    }
}
