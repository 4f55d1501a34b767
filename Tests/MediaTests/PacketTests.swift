import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxMedia

/// Each decoder reads what was written, and survives that with seeded damage.
@Suite struct PacketTests {
    private func written(_ write: (inout ByteBuffer) -> Void) -> ByteBuffer {
        var buffer = ByteBuffer()
        write(&buffer)
        return buffer
    }

    private func damage(_ sample: ByteBuffer, _ read: (ByteBuffer) -> Void) async {
        var random = FuzzGenerator(seed: UInt64(sample.readableBytes))
        let (bytes, alphabet) = (Array(buffer: sample), Array(UInt8.min...UInt8.max))
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            read(ByteBuffer(bytes: random.mutate(bytes, alphabet: alphabet)))
        }
    }

    @Test func aDamagedCheckNeverNamesAnotherReceiver() async {
        let request = STUNMessage.request(transaction: Array(1...12), username: "server:client", password: "secret")
        #expect(STUNMessage(request)?.isSigned(with: "secret") == true)
        #expect(STUNMessage(request)?.isSigned(with: "guess") == false)
        await damage(request) {
            if let read = STUNMessage($0), read.isSigned(with: "secret") {
                #expect(read.receiver == "server" && !read.nominates)
            }
        }
    }

    @Test func rtp() async {
        let header = RTPHeader(marker: true, payloadType: 96, sequence: 65_535, timestamp: 7, ssrc: 9)
        let sample = written {
            header.write(
                to: &$0, extensions: RTPExtensions(mid: (4, "12"), transportSequence: (3, 500)), isPadded: true)
            $0.writeBytes([1, 2, 3, 0, 2])
        }
        #expect(RTPPacket(sample)?.header == header)
        #expect(RTPPacket(sample)?.payload == ByteBuffer(bytes: [1, 2, 3]))
        #expect(RTPPacket(sample)?.value(ofExtension: 3) == ByteBuffer(integer: UInt16(500)))
        await damage(sample) { #expect(RTPPacket($0)?.value(ofExtension: 3)?.readableBytes ?? 0 <= 16) }
    }

    @Test func rtcp() async {
        let block = ReportBlock(
            ssrc: 1, fractionLost: 2, totalLost: 3, highestSequence: 4, jitter: 5, lastReport: 6, sinceLastReport: 7)
        let arrivals: [Int?] = [nil, 64_250, 64_000, nil, 900_000, 900_250, nil, nil, 901_000]
        let packets: [RTCPPacket] = [
            .senderReport(ssrc: 1, time: 2, timestamp: 3, packets: 4, bytes: 5), .receiverReport(block),
            .arrivals(TransportFeedback(ssrc: 1, firstSequence: 65_533, number: 3, arrivals: arrivals)),
            .missing(ssrc: 1, sequences: [65_535, 0]), .keyFrameRequest(ssrc: 8),
        ]
        let sample = written { for packet in packets { packet.write(to: &$0) } }
        #expect(RTCPPacket.all(in: sample) == packets)
        var estimator = BandwidthEstimator()
        var now = 0
        await damage(sample) {
            now += 250_000
            estimator.didSend(bytes: 1_200, at: now)
            for case .arrivals(var feedback) in RTCPPacket.all(in: $0) {
                feedback.firstSequence = estimator.upcoming &- 2
                estimator.take(feedback, at: now)
            }
            estimator.review(wanted: 5_000_000, isStarved: false, at: now)
            #expect(estimator.estimate >= BandwidthEstimator.range.lowerBound)
        }
    }

    @Test func vp8() async {
        let sample = ByteBuffer(bytes: [0x90, 0xE0, 0x81, 2, 3, 0x20, 0x10, 0, 0, 0x9D, 1, 0x2A, 0x80, 2, 0x68, 1])
        #expect(VP8Payload(sample)?.keyFrameHeight == 360)
        await damage(sample) { if let read = VP8Payload($0) { #expect(VP8Payload(written(read.write)) == read) } }
    }

    @Test func h264() async {
        // The baseline profile at 1280 by 720, alone and in an aggregate behind another unit.
        let parameters: [UInt8] = [0x67, 0x42, 0xC0, 0x1F, 0xDA, 0x01, 0x40, 0x16, 0xE4]
        let sample = ByteBuffer(bytes: [0x78, 0, 2, 0x09, 0x10, 0, 9] + parameters)
        let payloads = [sample, ByteBuffer(bytes: parameters), ByteBuffer(bytes: [0x7C, 0x85, 1])]
        #expect(payloads.map { H264Payload($0)?.keyFrameHeight } == [720, 720, nil])
        await damage(sample) { #expect((0...0x3FFF).contains(H264Payload($0)?.keyFrameHeight ?? 0)) }
    }

    @Test func redundantAudio() async {
        let frames = [UInt32.max - 959, 0, 960].map { AudioFrame(timestamp: $0, sound: ByteBuffer(string: "at \($0)")) }
        let sample = written { RedundantAudio.write(frames[2], after: frames.dropLast(), opusType: 111, to: &$0) }
        #expect(RedundantAudio.frames(in: sample, at: 960) == frames)
        await damage(sample) { #expect(RedundantAudio.frames(in: $0, at: 960).last?.timestamp ?? 960 == 960) }
    }

    @Test(arguments: BotCipher.Mode.allCases) func onlyAWholePacketOfABotOpens(mode: BotCipher.Mode) async throws {
        var cipher = try #require(BotCipher(mode, key: Array(1...32)))
        let sealed = cipher.seal(
            RTPHeader(payloadType: 120, sequence: 1, timestamp: 2, ssrc: 3), ByteBuffer(string: "sound"))
        let sample = try #require(sealed)
        #expect(cipher.open(sample)?.payload == ByteBuffer(string: "sound"))
        await damage(sample) { #expect(cipher.open($0) == nil || $0 == sample) }
    }

    @Test(arguments: [true, false]) func anSRTPPacketOpensOnce(usesGCM: Bool) async throws {
        let key = [UInt8](1...(usesGCM ? 28 : 30))
        let inbound = try #require(SRTPSession(key: key, usesGCM: usesGCM, isInbound: true))
        var plain = written { RTPHeader(payloadType: 96, sequence: 1, timestamp: 2, ssrc: 3).write(to: &$0) }
        plain.writeString("sound")
        var sample = plain
        _ = SRTPSession(key: key, usesGCM: usesGCM, isInbound: false)?.protect(&sample, isControl: false)
        #expect(inbound.unprotect(sample, isControl: false) == plain)
        await damage(sample) { #expect(inbound.unprotect($0, isControl: $0.readableBytes % 4 == 0) == nil) }
    }

    private static let offer = """
        a=group:BUNDLE 0
        a=ice-ufrag:u
        a=ice-pwd:p
        a=fingerprint:sha-256 \(String(repeating: "00", count: 32))
        m=video 9 UDP 102 96
        a=mid:0
        a=rtpmap:96 VP8/90000
        a=rtpmap:97 rtx/90000
        a=fmtp:97 apt=96
        a=rtpmap:102 H264/90000
        a=fmtp:102 packetization-mode=1;profile-level-id=42e01f
        a=extmap:4 urn:ietf:params:rtp-hdrext:sdes:mid
        a=rid:l send
        a=ssrc:5 cname:c

        """

    @Test func anOfferCannotAddLinesToItsAnswer() async throws {
        let formats = try SDPOffer(Self.offer).sections[0].formats
        #expect(formats.map(\.codec) == [.h264, .vp8] && formats.map(\.repairType) == [nil, 97])
        var random = FuzzGenerator(seed: 1)
        for await _ in GivingWay(0..<FuzzBudget.inputs / 5) {
            let sdp = JSON.string(random.mutate(Self.offer, alphabet: "am=: /;\n\r019"))
            let body: JSON = [
                "protocol": "webrtc", "sdp": sdp, "tracks": [["mid": "0", "source": "camera"]], "heights": ["0": 1],
            ]
            guard
                case .offer(let offer, _) = try? MediaRequest(
                    op: random.pick([1, 1, 1, 5, 100]), random.oneIn(4) ? random.mutate(body) : body)
            else { continue }
            let names = offer.sections.flatMap { $0.layers + [$0.mid] + $0.formats.compactMap(\.profile) }.joined()
            #expect(names.utf8.allSatisfy { $0 > 32 })
        }
    }

    @Test func anOfferBeyondALimitIsRefusedByName() {
        let cases = [
            ("m=audio 9\n", 192, "192 sections"), ("a=rid:h send\n", 3, "3 rids"), ("a=x\n", 70_000, "262144 bytes"),
        ]
        for (line, count, limit) in cases {
            let refusal = #expect(throws: SDPOffer.Flaw.self) {
                try SDPOffer(Self.offer + String(repeating: line, count: count))
            }
            #expect(refusal?.reason.contains(limit) == true)
        }
    }
}
