import FluxCore
import FluxFuzzing
import FluxSecurity
import NIOCore
import Testing

@testable import FluxMedia

/// What an encoder sends, whole and with seeded damage.
@Suite struct EncoderInputTests {
    @Test func aDamagedOfferIsRefusedOrHasOneVideo() async throws {
        // ffmpeg 8.0 writes seven digits for the constrained baseline profile.
        _ = try EncoderOffer(SimulatedCall.offer().replacing("64001f", with: "422001f"))
        var random = FuzzGenerator(seed: 1)
        for await _ in GivingWay(0..<FuzzBudget.inputs / 5) {
            guard let offer = try? EncoderOffer(random.mutate(SimulatedCall.offer(), alphabet: "am=: /;\n\r0146f"))
            else { continue }
            #expect(offer.sdp.sections.filter(\.isVideo).count == 1 && offer.tracks.count <= 2)
            let names = offer.sdp.sections.flatMap { [$0.mid] + $0.formats.compactMap(\.profile) }.joined()
            #expect(names.utf8.allSatisfy { $0 > 32 })
        }
    }

    @Test func anSSRCMayBeNamedOnlyInItsGroup() throws {
        let offer = try EncoderOffer(SimulatedCall.offer() + "a=ssrc-group:FID 11 12\n")
        #expect(offer.sdp.sections.map(\.ssrcs) == [[10], [11, 12]])
    }

    /// Sequence parameters from x264 at 1280 by 720.
    @Test func sequenceParametersGiveTheHeightAndTheFlaw() async throws {
        let samples: [(hex: String, flaw: H264Payload.Flaw?)] = [
            // Baseline
            ("6742c01fd9005005bb011000000300100000030320f1832480", nil),
            // Main
            ("674d401fd9005005bb011000000300100000030320f1832480", nil),
            // High
            ("6764001facb200a00b760220000003002000000641e30649", nil),
            // 4:4:4
            ("67f4001f91964014016ec044000003000400000300c83c60c920", .profile),
            // 10 bits
            ("676e001fa6cb200a00b76022000003000200000300641e306490", .profile),
            // interlaced
            ("67640020ace401402efcb8088000000300800000190f8b1724", .profile),
            // Not from x264: it has one whole scaling list and one that ends early.
            ("6764001fada4924924924902115a014016e4", nil),
        ]
        var random = FuzzGenerator(seed: 1)
        for (hex, flaw) in samples {
            let bytes = try #require(Hexadecimal.decode(hex))
            let payload = try #require(H264Payload(ByteBuffer(bytes: bytes)))
            #expect(payload.flaw == flaw && (flaw != nil || payload.keyFrameHeight == 720))
            for await _ in GivingWay(0..<FuzzBudget.inputs / 10) {
                let damaged = H264Payload(ByteBuffer(bytes: random.mutate(bytes, alphabet: Array(0...255))))
                #expect((0...0x3FFF).contains(damaged?.keyFrameHeight ?? 0))
            }
        }
    }

    /// Packets are lost, repeated and reordered, and the limit changes.
    @Test(arguments: 1...5) func theCacheKeepsItsLimitAndAViewerGetsOnlyUnbrokenRunsFromAKeyFrame(seed: UInt64) async {
        var random = FuzzGenerator(seed: seed)
        var (cache, cursor) = (KeyFrameCache(limit: 4 << 20), CacheCursor())
        let payloads = [SimulatedCall.parameters, [0x65, 0x88], [0x41, 0x98]].map {
            VideoPayload(ByteBuffer(bytes: $0 + [UInt8](repeating: 1, count: 1_100)), codec: .h264)
        }
        var (late, keyFrames) = ([(Int, KeyFrameCache.Packet)](), Set<Int>())
        var (last, steps, keyFrame) = (Int?.none, 0, 0)
        for await sequence in GivingWay(0..<10_000) {
            if sequence % 10 == 0, random.oneIn(150) { keyFrame = sequence }
            keyFrames.insert(keyFrame)
            let packet = KeyFrameCache.Packet(
                timestamp: UInt32(sequence / 10 * 900), marker: sequence % 10 == 9,
                payload: payloads[min(sequence - keyFrame, 2)])
            let (now, isLate) = (sequence * 1_000, random.oneIn(20))
            if !isLate { cache.add(packet, sequence: sequence, at: now) }
            if isLate || random.oneIn(50), !random.oneIn(200) { late.append((sequence, packet)) }
            if random.oneIn(5), let (sequence, packet) = late.popLast() {
                cache.add(packet, sequence: sequence, at: now)
            }
            if random.oneIn(500) { cache.limit = random.pick([4, 32]) << 20 }
            if random.oneIn(500) { cursor.isThrottled.toggle() }
            if random.oneIn(2_000) { cursor.rewind(roundTrip: 0, at: now) }
            while let step = cursor.step(in: cache, hasRoom: !random.oneIn(4), at: now) {
                #expect(step.isJump ? keyFrames.contains(step.sequence) : step.sequence - 1 == last)
                (last, steps) = (step.sequence, steps + 1)
            }
            #expect(cache.cost <= cache.limit)
        }
        #expect(steps > 2_000)
    }
}
