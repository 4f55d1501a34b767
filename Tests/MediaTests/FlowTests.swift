import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxMedia

@Suite struct FlowTests {
    @Test func everyVideoGetsALayerBeforeOneGetsALargerOne() {
        let layers = [(180, [100]), (360, [400]), (720, [1_500])]
        let videos = [150, 900, 0].map { LayerChoice.Video(layers: layers, shownHeight: $0) }
        let choices = [150, 500, 600, 9_000].map { LayerChoice(videos, bandwidth: $0, isLimit: true) }
        let expected: [[Int?]] = [[nil, 0, nil], [0, 0, nil], [0, 1, nil], [0, 2, nil]]
        #expect(choices.map { $0.steps.map { $0?.layer } } == expected)
        #expect(choices.map(\.isStarved) == [true, false, false, false])
    }

    @Test func theFrameRateIsHalvedBeforeTheSizeChanges() {
        let video = LayerChoice.Video(
            layers: [(180, [150, 90, 60]), (360, [500, 300, 200])], shownHeight: 360, current: .init(layer: 1))
        let steps = [500, 400, 250, 100, 60, 50].map { LayerChoice([video], bandwidth: $0, isLimit: true).steps[0] }
        let expected: [[Int]?] = [[1, 0], [1, 1], [0, 0], [0, 1], [0, 2], nil]
        #expect(steps.map { $0.map { [$0.layer, $0.dropped] } } == expected)
        #expect(LayerChoice([video], bandwidth: 100, isLimit: false).steps == [video.current])
    }

    /// Frames of two packets in three temporal layers, some packets late, while the wanted layer keeps changing.
    @Test(arguments: 1...5 as ClosedRange<UInt64>) func droppedLayersLeaveNoGapInAnyNumber(seed: UInt64) throws {
        var (rewriter, random) = (VideoRewriter(), FuzzGenerator(seed: seed))
        func payload(_ sequence: Int) throws -> VideoPayload {
            let frame = sequence / 2
            let layer: UInt8 = [0x00, 0xA0, 0x60, 0x80][frame % 4]
            let bytes: [UInt8] = [0x80, 0xA0, 0x80 | UInt8(frame >> 8), UInt8(frame & 0xFF), layer, 1]
            return try #require(VideoPayload(ByteBuffer(bytes: bytes), codec: .vp8))
        }
        var order = Array(0..<4_000)
        // Only second packets are late: a frame that is wholly missing leaves its picture number open.
        for index in stride(from: 1, to: 3_990, by: 8) where random.oneIn(2) {
            let late = index + 2 * random.below(2)
            order.insert(order.remove(at: late), at: late + 3)
        }
        rewriter.follow(try payload(0), sequence: 0, timestamp: 0, at: 0)
        var (numbers, pictures, layers) = ([UInt16](), [UInt32: UInt16](), [UInt32: Int]())
        for sequence in order {
            if random.oneIn(100) { rewriter.wantedLayer = random.below(4) }
            guard
                let sent = rewriter.map(
                    try payload(sequence), sequence: sequence, timestamp: UInt32(sequence / 2 * 3_000), at: 0)
            else { continue }
            numbers.append(sent.sequence)
            guard case .vp8(let vp8)? = sent.payload else { continue }
            #expect(
                pictures.updateValue(try #require(vp8.picture), forKey: sent.timestamp) ?? vp8.picture == vp8.picture)
            layers[sent.timestamp] = vp8.temporalLayer
        }
        #expect(numbers.sorted() == Array(1...UInt16(numbers.count)))
        #expect(pictures.sorted { $0.key < $1.key }.map(\.value) == Array(1...UInt16(pictures.count)))
        #expect(layers.values.count { $0 == 0 } == 500 && pictures.count < 1_900)
    }

    @Test func aPacketIsRepeatedOnceARoundTripAndWithinTheBudget() {
        var (kept, budget) = (RetransmissionBuffer(), BitrateLimit(80_000))
        let payload = VideoPayload(ByteBuffer(repeating: 1, count: 1_000), codec: .h264)
        for sequence: UInt16 in 0..<100 {
            kept.keep(RTPHeader(payloadType: 96, sequence: sequence, timestamp: 0, ssrc: 1), payload)
        }
        let times = stride(from: 0, to: 1_000_000, by: 50_000).filter {
            kept.take(0, roundTrip: 100_000, budget: &budget, at: $0) != nil
        }
        let repeated = (1..<200 as Range<UInt16>).filter {
            kept.take($0, roundTrip: 100_000, budget: &budget, at: 2_000_000) != nil
        }
        #expect(times == [0, 100_000, 200_000, 300_000])
        #expect(repeated.count == 10)
    }

    @Test func soundIsRepeatedOnlyForItsOwnLossesAndWhereThereIsRoom() {
        var redundancy = Redundancy()
        var now = 0
        func copies(after seconds: Int = 1, loss: Double, room: Int? = nil, roundTrip: Int = 50_000) -> Int {
            for _ in 0..<50 * seconds {
                now += 20_000
                redundancy.didSend(bytes: 250, at: now)
            }
            redundancy.note(loss: loss, at: now)
            for _ in 0..<2 { redundancy.note(roundTrip: roundTrip, at: now) }
            redundancy.review(room: room, at: now)
            return redundancy.copies
        }
        #expect([0, 0.005, 0.05, 0.2].map { copies(loss: $0) } == [0, 0, 1, 2])
        #expect([250_000, 150_000].map { copies(loss: 0.2, room: $0) } == [1, 0])
        #expect(copies(after: 31, loss: 0) == 0)
        // A full line, and the report that still tells of its losses.
        #expect([copies(loss: 0.3, roundTrip: 400_000), copies(after: 5, loss: 0.3)] == [0, 0])
        #expect(copies(after: 20, loss: 0.05) == 1)
    }

    @Test func botsGetSpeechThenFiveFramesOfSilenceAndNoNoise() {
        var gate = SpeechGate()
        var (sequence, heard) = (0, [SpeechGate.Packet]())
        func play(frames: Range<Int>, level: UInt8, every: Int = 1) {
            for frame in frames {
                if frame % every == 0 {
                    sequence += 1
                    let sound = AudioFrame(timestamp: UInt32(960 * frame), sound: ByteBuffer(string: "sound"))
                    heard += gate.take(sound, sequence: sequence, level: level, at: 20_000 * frame)
                }
                heard += gate.tick(at: 20_000 * frame)
            }
        }
        play(frames: 0..<100, level: 50, every: 20)
        #expect(heard.isEmpty)
        for start in [100, 200] {
            play(frames: start..<start + 30, level: 20)
            play(frames: start + 30..<start + 100, level: 90)
        }
        let word = Array(repeating: false, count: 40) + Array(repeating: true, count: 5)
        #expect(heard.map { $0.frame.sound == SpeechGate.silence } == word + word)
        #expect(heard.map(\.sequence) == Array(1...90))
    }

    @Test func timestampsGoOnAfterASenderHasPaused() {
        var (gate, heard) = (SpeechGate(), [SpeechGate.Packet]())
        for number in 1...3 {
            let sound = AudioFrame(timestamp: UInt32(960 * number), sound: ByteBuffer(string: "sound"))
            heard += gate.take(sound, sequence: number, level: nil, at: number * 1_000_000)
            heard += gate.tick(at: number * 1_000_000 + 500_000)
        }
        #expect(heard.map(\.frame.timestamp) == (1...18).map { UInt32(960 * $0) })
    }

    @Test func aNewRoomGoesToTheThreadWithTheFewestSeats() {
        var placement = RoomPlacement(shards: 2)
        func seat(_ room: UInt64, _ user: UInt64) -> MediaSeat {
            MediaSeat(room: Snowflake(room), user: Snowflake(user))
        }
        let shards = [seat(1, 1), seat(1, 2), seat(1, 2), seat(2, 3), seat(3, 4), seat(4, 5)].map { placement.add($0) }
        let removed = [seat(2, 3), seat(2, 3)].map { placement.remove($0) }
        #expect(shards == [0, 0, 0, 1, 1, 0])
        #expect(removed == [1, nil] && placement[Snowflake(2)] == nil)
    }

    @Test func aGapIsAskedForAndFilledOnceAcrossTheWrap() {
        var reception = Reception(clockRate: 90_000)
        var taken = [65_534, 1].map { reception.take($0, timestamp: 0, isRepair: false, at: 0) }
        var asked = [0, 50_000].map { reception.missing(at: $0, roundTrip: 100_000) }
        taken += [0, 0].map { reception.take($0, timestamp: 0, isRepair: true, at: 0) }
        asked.append(reception.missing(at: 200_000, roundTrip: 100_000))
        let lost = reception.report(on: 1)?.fractionLost
        #expect(taken == [65_534, 65_537, 65_536, nil])
        #expect(asked == [[65_535, 0], [], [65_535]])
        #expect(lost == 128)
    }

    @Test func lostSoundIsAskedForWhileItIsRecentAndTheLineIsNotFull() {
        var reception = Reception(clockRate: 48_000)
        func asked(after numbers: some Sequence<UInt16>, at now: Microseconds) -> [UInt16] {
            for number in numbers { _ = reception.take(number, timestamp: 0, isRepair: false, at: now) }
            return reception.missingSound(at: now, roundTrip: 100_000)
        }
        #expect(asked(after: [1, 3], at: 0) == [2])
        #expect(asked(after: 4...10, at: 140_000) == [2])
        #expect(asked(after: 11...18, at: 300_000) == [])
        #expect(asked(after: [23], at: 400_000) == [])
    }

    @Test func retransmittedSoundCountsAsLostAndReachesNoBot() throws {
        let (turn, room) = (MediaTurn(start: .now()), Room(Snowflake(1)))
        let path = Path(socket: 0, remote: try SocketAddress(ipAddress: "127.0.0.1", port: 1))
        let people = try (0...1).map { try join(room, as: $0, on: $0 == 0 ? path : nil, turn: turn) }
        defer { people.forEach(room.remove) }
        let inlet = room.feed(.microphone, of: people[1].user).layers[0]
        inlet.ssrc = 1
        for sequence: UInt16 in [1, 2, 4] { speak(people[1], sequence) }
        #expect(inlet.requests(at: 0) == [.missing(ssrc: 1, sequences: [3])])
        speak(people[1], 3)
        #expect(turn.packets.count == 3 && inlet.requests(at: 200_000).isEmpty)
        let report = inlet.reception.report(on: 1)
        #expect(report?.fractionLost == 64 && inlet.reception.unmendedLoss == 0)
    }

    @Test func aSwitchLeavesNoGapAndUsesNoNumberTwice() {
        var numbers = Renumbering(clockRate: 90_000)
        numbers.follow(500, timestamp: 0, at: 0)
        var sent = [500, 502, 501].map { numbers.map($0, timestamp: 0, at: 0)?.sequence }
        numbers.follow(70, timestamp: 0, at: 0)
        sent += [70, 69, 30_000].map { numbers.map($0, timestamp: 0, at: 0)?.sequence }
        #expect(sent == [1, 3, 2, 4, nil, 5])
    }

    @Test func aFullRoomHearsItsLoudestVoicesAndAFloodIsCutOff() throws {
        let (turn, room) = (MediaTurn(start: .now()), Room(Snowflake(1)))
        let path = Path(socket: 0, remote: try SocketAddress(ipAddress: "127.0.0.1", port: 1))
        let people = try (0...20).map { try join(room, as: $0, on: $0 == 0 ? path : nil, turn: turn) }
        for sequence: UInt16 in 1...3 {
            turn.packets = []
            for one in people.dropFirst().reversed() { speak(one, sequence) }
        }
        #expect(turn.packets.compactMap { RTPPacket($0.datagram)?.header.ssrc } == Array((1...12).reversed()))
        turn.signals = []
        for sequence: UInt16 in 4...2_000 { speak(people[1], sequence) }
        #expect(turn.packets.count < 500 && turn.signals.count == 1)
        people.forEach(room.remove)
        #expect(room.feeds.isEmpty && room.bots.isEmpty)
    }

    @Test func aSoftVoiceGetsAPlaceWithItsFirstPacketAfterACheerOrWithPriority() throws {
        let (turn, room) = (MediaTurn(start: .now()), Room(Snowflake(1)))
        let path = Path(socket: 0, remote: try SocketAddress(ipAddress: "127.0.0.1", port: 1))
        let people = try (0...15).map { try join(room, as: $0, on: path, turn: turn) }
        defer { people.forEach(room.remove) }
        func isHeard(_ one: Participant, _ sequence: UInt16) -> Bool {
            speak(one, sequence, level: 30)
            return !room.feed(.microphone, of: one.user).layers[0].needsPlace
        }
        for one in people[2...] { speak(one, 1, level: 12) }
        people[0].reviewConnection()
        people[0].wantsPriority = true
        #expect(!isHeard(people[0], 1) && !isHeard(people[1], 1))
        var grant = MediaGrant()
        grant.mayTakePriority = true
        people[0].change(to: grant)
        #expect(isHeard(people[0], 2))
        // The open microphones go on sending the noise of their rooms.
        turn.now = 140_000
        for one in people[2...] { speak(one, 2, level: 50) }
        #expect(isHeard(people[1], 2))
    }

    @Test func demandRisesAtOnceAndFallsAfterAWholePeriod() {
        var demand = VideoDemand()
        let heights = [0, 0, 0, 720, 180, 180, 180, 0, 0].enumerated().map { second, shown in
            demand.note(shownHeight: shown)
            return demand.review(at: second * 1_000_000) ? demand.height : nil
        }
        #expect(heights == [nil, nil, 0, 720, nil, nil, 180, nil, 0])
    }

    /// A bot, which hears only if it has a path.
    private func join(_ room: Room, as number: UInt32, on path: Path?, turn: MediaTurn) throws -> Participant {
        let user = Snowflake(UInt64(number))
        let one = Participant(user, in: room, ssrc: number, grant: MediaGrant(), turn: turn) { _ in }
        room.add(one)
        one.bot = try BotPeer(one, mode: .aes, path: path)
        return one
    }

    private func speak(_ one: Participant, _ sequence: UInt16, level: UInt8? = nil) {
        var packet = ByteBuffer()
        RTPHeader(payloadType: 120, sequence: sequence, timestamp: 0, ssrc: one.ssrc).write(to: &packet)
        packet.writeString("sound")
        one.room.feed(.microphone, of: one.user).layers[0].takeSound(
            RTPPacket(packet)!, isRedundant: false, level: level ?? UInt8(4 * one.ssrc))
    }
}
