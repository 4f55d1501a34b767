/// How somebody's face is painted.
struct Portrait {
    enum Hair {
        case short, long, bun, curls, bald, cap, hood
    }

    var background: Int
    var skin: Int
    var hair: Int
    var cut: Hair
    var clothes: Int
    var hasGlasses = false
    var hasBeard = false

    private static let side = 192

    /// The picture, a square PNG.
    func png() -> [UInt8] {
        let behind = Color(background)
        var canvas = Canvas(width: Self.side, height: Self.side) { _, y in
            behind.mixed(with: Color(0xFFFFFF), by: 0.18 * (1 - y))
        }
        let (face, hair, dark) = (Color(skin), Color(hair), Color(0x2A2320))
        let shade = face.mixed(with: dark, by: 0.16)
        let head = Shape.ellipse(0.5, 0.45, 0.19, 0.235)

        switch cut {
        case .long: canvas.paint(hair, .box(0.5, 0.54, 0.26, 0.33, round: 0.22))
        case .curls:
            for (x, y) in [(0.28, 0.42), (0.33, 0.27), (0.44, 0.19), (0.56, 0.19), (0.67, 0.27), (0.72, 0.42)] {
                canvas.paint(hair, .circle(x, y, 0.115))
            }
        case .bun: canvas.paint(hair, .circle(0.5, 0.15, 0.09))
        case .hood: canvas.paint(Color(clothes).mixed(with: dark, by: 0.2), .ellipse(0.5, 0.46, 0.285, 0.345))
        case .short, .bald, .cap: break
        }
        canvas.paint(Color(clothes), .ellipse(0.5, 1.06, 0.4, 0.31))
        canvas.paint(shade, .box(0.5, 0.7, 0.075, 0.11, round: 0.05))
        for x in [0.31, 0.69] where cut != .hood && cut != .long { canvas.paint(shade, .ellipse(x, 0.47, 0.035, 0.05)) }
        canvas.paint(face, head)
        if hasBeard {
            let chin = Shape.ellipse(0.5, 0.47, 0.195, 0.235).below(0.53)
            canvas.paint(hair.mixed(with: dark, by: 0.1), chin.without(.ellipse(0.5, 0.545, 0.085, 0.03)))
        }
        paintHair(hair, head, on: &canvas)

        for x in [0.425, 0.575] {
            canvas.paint(dark, .circle(x, 0.465, 0.0165))
            canvas.paint(dark, opacity: 0.55, .line((x - 0.03, 0.418), (x + 0.03, 0.414), width: 0.012))
        }
        canvas.paint(shade, lineThrough: [(0.5, 0.48), (0.49, 0.525), (0.505, 0.528)], width: 0.012)
        canvas.paint(
            dark.mixed(with: Color(0xB4483C), by: 0.5),
            lineThrough: [(0.455, 0.58), (0.48, 0.594), (0.52, 0.594), (0.545, 0.58)], width: 0.014)
        if hasGlasses {
            for x in [0.42, 0.58] { canvas.paint(dark, Shape.circle(x, 0.465, 0.062).without(.circle(x, 0.465, 0.05))) }
            canvas.paint(dark, .line((0.48, 0.458), (0.52, 0.458), width: 0.012))
        }
        return canvas.png()
    }

    private func paintHair(_ hair: Color, _ head: Shape, on canvas: inout Canvas) {
        let crown = Shape.ellipse(0.5, 0.42, 0.212, 0.245)
        switch cut {
        case .bald: break
        case .short, .bun, .curls: canvas.paint(hair, crown.without(.ellipse(0.52, 0.55, 0.2, 0.215)))
        case .long: canvas.paint(hair, crown.without(.ellipse(0.56, 0.56, 0.2, 0.235)))
        case .hood: canvas.paint(hair, head.without(.ellipse(0.47, 0.56, 0.21, 0.235)))
        case .cap:
            let wool = Color(clothes).mixed(with: Color(0xFFFFFF), by: 0.2)
            canvas.paint(wool, Shape.ellipse(0.5, 0.38, 0.225, 0.25).above(0.36))
            canvas.paint(wool.mixed(with: Color(0x000000), by: 0.18), .box(0.5, 0.355, 0.235, 0.035, round: 0.03))
            canvas.paint(wool.mixed(with: Color(0xFFFFFF), by: 0.4), .circle(0.5, 0.13, 0.055))
        }
    }
}
