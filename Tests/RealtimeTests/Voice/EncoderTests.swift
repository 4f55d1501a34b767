import FluxCore
import Testing

@testable import FluxRealtime

@Suite struct EncoderTests {
    private let user = UserID(1)
    private let login = LoginID(7)
    private let rights = VoiceRights(channel: Channel(id: ChannelID(1), kind: .voice), permissions: .all)

    private func wish(_ user: UInt64, session: UInt64 = 1, video: Bool = false) -> VoiceState {
        VoiceState(
            userID: UserID(user), session: SessionKey(rawValue: session), channelID: ChannelID(1), selfVideo: video)
    }

    private func allowed() throws -> VoiceTable {
        var table = VoiceTable()
        table.put(try table.decide(wish(1), rights).state)
        table.put(try table.allowEncoder(of: login, for: user, rights))
        return table
    }

    @Test func anEncoderCountsAmongTheStreamsOfARoom() throws {
        var table = try allowed()
        for other in 2...26 as ClosedRange<UInt64> {
            table.put(try table.decide(wish(other, video: true), rights).state)
        }
        #expect(throws: APIError.tooManyStreams) { try table.startEncoder(of: login, for: user, rights) }
        table.put(wish(2).ended)
        table.put(try table.startEncoder(of: login, for: user, rights))
        #expect(try table.startEncoder(of: login, for: user, rights).selfStream)
        #expect(try table.decide(wish(2, video: true), rights).refusal == .tooManyStreams)
    }

    @Test func aNewSessionInTheSameChannelKeepsTheEncoderAllowed() throws {
        var table = try allowed()
        table.put(try table.decide(wish(1, session: 2), rights).state)
        #expect(try table.startEncoder(of: login, for: user, rights).encoder?.isLive == true)
        #expect(throws: APIError.encoderNotAllowed) { try table.startEncoder(of: LoginID(8), for: user, rights) }
    }

    @Test func theLoginIsStoredButNotShown() throws {
        let live = try allowed().startEncoder(of: login, for: user, rights)
        #expect(VoiceState(stored: try JSON.parse(live.stored.encoded())) == live)
        let shown = try JSON.parse(live.encoded(in: nil))
        #expect(shown["encoder"] == "live" && shown["encoder_login_id"] == nil)
    }
}
