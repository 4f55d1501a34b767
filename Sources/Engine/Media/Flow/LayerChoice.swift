/// Shares one receiver's bandwidth among its videos. Each gets its smallest layer before any gets a larger one.
struct LayerChoice {
    struct Video {
        /// The layers that are being sent, smallest first.
        var layers: [(height: Int, bitrate: Int)]
        /// The height of its place in the receiver's window; 0 if it is hidden.
        var shownHeight: Int
        /// The layer that it has.
        var current: Int?

        /// The smallest layer that fills the place, nearly.
        fileprivate var best: Int? {
            guard shownHeight > 0 else { return nil }
            return layers.firstIndex { $0.height * 5 >= shownHeight * 4 } ?? layers.indices.last
        }

        /// A step up needs room to spare, so that the choice does not swing.
        fileprivate func price(of layer: Int?) -> Int {
            guard let layer else { return 0 }
            return layers[layer].bitrate * (layer > current ?? -1 ? 115 : 100) / 100
        }
    }

    /// A layer for each video; nil pauses it.
    private(set) var layers: [Int?]
    /// The bits a second at which every video would have its best layer.
    let wanted: Int
    /// A video is paused for lack of bandwidth.
    let isStarved: Bool

    init(_ videos: [Video], bandwidth: Int) {
        var chosen = [Int?](repeating: nil, count: videos.count)
        var left = bandwidth
        let largestFirst = videos.indices.sorted { videos[$0].shownHeight > videos[$1].shownHeight }
        for layer in 0..<MediaLimits.layers {
            for index in largestFirst where layer <= videos[index].best ?? -1 {
                let more = videos[index].price(of: layer) - videos[index].price(of: chosen[index])
                if more <= left { (chosen[index], left) = (layer, left - more) }
            }
        }
        layers = chosen
        wanted = videos.reduce(0) { $0 + $1.price(of: $1.best) } * 11 / 10
        isStarved = zip(videos, chosen).contains { $0.best != nil && $1 == nil }
    }
}
