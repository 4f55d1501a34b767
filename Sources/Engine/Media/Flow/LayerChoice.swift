/// Shares one receiver's bandwidth among its videos. Each gets its smallest layer before any gets a larger one.
///
/// A VP8 video drops frames before it gets smaller or is paused. H.264 changes only its size, because its packets do
/// not name their temporal layer. A video whose bit rate rises keeps its layer unless the connection has been full in
/// the last 30 s, because the estimate may be far too low otherwise.
struct LayerChoice {
    /// A size, and how many of its temporal layers are dropped. Each of those halves the frame rate.
    struct Step: Equatable {
        var layer: Int
        var dropped = 0

        /// Worst first. A size is kept down to half its frame rate, and the smallest down to a quarter.
        fileprivate static let all = (0..<MediaLimits.layers).flatMap { layer in
            (0...(layer == 0 ? 2 : 1)).reversed().map { Step(layer: layer, dropped: $0) }
        }

        fileprivate func isBetter(than other: Step?) -> Bool {
            other.map { (layer, -dropped) > ($0.layer, -$0.dropped) } ?? true
        }
    }

    struct Video {
        /// The layers that are being sent, smallest first. Each has its whole bit rate, then that with each further temporal layer dropped.
        var layers: [(height: Int, bitrates: [Int])]
        /// The height of its place in the receiver's window; 0 if it is hidden.
        var shownHeight: Int
        /// The step that it has.
        var current: Step?

        /// The smallest layer that fills the place, nearly.
        fileprivate var best: Step? {
            guard shownHeight > 0 else { return nil }
            return (layers.firstIndex { $0.height * 5 >= shownHeight * 4 } ?? layers.indices.last).map {
                Step(layer: $0)
            }
        }

        fileprivate func offers(_ step: Step) -> Bool {
            !step.isBetter(than: best) && step.dropped < layers[step.layer].bitrates.count
        }

        /// A step up needs room to spare, so that the choice does not swing.
        fileprivate func price(of step: Step?) -> Int {
            guard let step, offers(step) else { return 0 }
            return layers[step.layer].bitrates[step.dropped] * (step.isBetter(than: current) ? 115 : 100) / 100
        }
    }

    /// A step for each video; nil pauses it.
    private(set) var steps: [Step?]
    /// The bits a second at which every video would have its best layer.
    let wanted: Int
    /// The bits a second at which every video would have its smallest layer, whole.
    let needed: Int
    /// A video is paused for lack of bandwidth.
    let isStarved: Bool

    /// - Parameter isLimit: the line has been full at this bandwidth. Otherwise a video that grows busier keeps its step.
    init(_ videos: [Video], bandwidth: Int, isLimit: Bool) {
        var chosen = [Step?](repeating: nil, count: videos.count)
        var left = isLimit ? bandwidth : max(bandwidth, videos.reduce(0) { $0 + $1.price(of: $1.current) })
        let largestFirst = videos.indices.sorted { videos[$0].shownHeight > videos[$1].shownHeight }
        for step in Step.all {
            for index in largestFirst where videos[index].offers(step) {
                let more = videos[index].price(of: step) - videos[index].price(of: chosen[index])
                if more <= left { (chosen[index], left) = (step, left - more) }
            }
        }
        steps = chosen
        wanted = videos.reduce(0) { $0 + $1.price(of: $1.best) } * 11 / 10
        needed = videos.reduce(0) { $0 + $1.price(of: Step(layer: 0)) }
        isStarved = zip(videos, chosen).contains { $0.best != nil && $1 == nil }
    }
}
