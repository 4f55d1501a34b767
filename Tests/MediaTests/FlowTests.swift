import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxMedia

@Suite struct FlowTests {
    /// The estimates of the last five seconds on each of these lines in turn. The sender uses all that it is allowed.
    private func estimates(capacities: [Int], lossPercent: Int) -> [[Int]] {
        var (estimator, log, random) = (BandwidthEstimator(), ArrivalLog(), FuzzGenerator(seed: 1))
        var travelling: [(sequence: UInt16, arrival: Int)] = []
        var (now, busyUntil) = (0, 0)
        return capacities.map { capacity in
            func send(bytes: Int) {
                for start in stride(from: 0, to: bytes, by: 1_000) {
                    let size = min(1_000, bytes - start)
                    if busyUntil < now + 400_000, random.below(100) >= lossPercent {
                        busyUntil = max(busyUntil, now) + size * 8_000_000 / capacity
                        travelling.append((estimator.upcoming, busyUntil + 100_000))
                    }
                    estimator.didSend(bytes: size, at: now)
                }
            }
            return (0..<700).map { tick in
                now += 50_000
                send(bytes: estimator.estimate / 160)
                send(bytes: estimator.padding(at: now))
                while let next = travelling.first, next.arrival <= now {
                    log.note(travelling.removeFirst().sequence, of: 1, at: next.arrival)
                }
                if let feedback = log.feedback() { estimator.take(feedback) }
                if tick % 5 == 0 { estimator.review(wanted: 10_000_000, at: now) }
                return estimator.estimate
            }.suffix(100)
        }
    }

    @Test(arguments: [0, 5]) func theEstimateFollowsTheLine(lossPercent: Int) {
        let capacities = [3_000_000, 300_000, 1_500_000]
        for (capacity, found) in zip(capacities, estimates(capacities: capacities, lossPercent: lossPercent)) {
            #expect(found.min()! > capacity * 6 / 10 && found.max()! <= capacity)
        }
    }

    @Test func everyVideoGetsALayerBeforeOneGetsALargerOne() {
        let layers = [(180, 100), (360, 400), (720, 1_500)]
        let videos = [150, 900, 0].map { LayerChoice.Video(layers: layers, shownHeight: $0) }
        let expected: [[Int?]] = [[nil, 0, nil], [0, 0, nil], [0, 1, nil], [0, 2, nil]]
        #expect([150, 500, 600, 9_000].map { LayerChoice(videos, bandwidth: $0).layers } == expected)
        #expect([150, 500].map { LayerChoice(videos, bandwidth: $0).isStarved } == [true, false])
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
        let people = try (0...20).map { (number: UInt32) in
            let one = Participant(Snowflake(UInt64(number)), in: room, ssrc: number, grant: MediaGrant(), turn: turn) {
                _ in
            }
            room.add(one)
            one.bot = try BotPeer(one, mode: .aes, path: number == 0 ? path : nil)
            return one
        }
        func speak(_ one: Participant, _ sequence: UInt16) {
            var packet = ByteBuffer()
            RTPHeader(payloadType: 120, sequence: sequence, timestamp: 0, ssrc: one.ssrc).write(to: &packet)
            room.feed(.microphone, of: one.user).layers[0].takeSound(
                RTPPacket(packet)!, isRedundant: false, level: UInt8(5 * one.ssrc))
        }
        for sequence: UInt16 in 1...2 {
            turn.packets = []
            for one in people.dropFirst() { speak(one, sequence) }
            room.chooseVoices(at: 0)
        }
        #expect(turn.packets.compactMap { RTPPacket($0.datagram)?.header.ssrc } == Array(1...12))
        turn.signals = []
        for sequence: UInt16 in 3...2_000 { speak(people[1], sequence) }
        #expect(turn.packets.count < 500 && turn.signals.count == 1)
        people.forEach(room.remove)
        #expect(room.feeds.isEmpty && room.bots.isEmpty)
    }
}
