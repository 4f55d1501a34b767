/// A report as one page that needs no other file and no script.
enum ReportPage {
    private typealias Line = (name: String, points: [(x: Double, y: Double)])

    private static let colours = ["#2563c9", "#c2410c", "#15803d", "#9333ea", "#a16207", "#0e7490"]

    static func html(_ report: LoadReport) -> String {
        let percentiles = [10, 50, 75, 90, 99, 99.9, 100]
        let latencies = report.latencies.map { name, latency -> Line in
            (
                name,
                percentiles.enumerated().compactMap { place, share in
                    latency.milliseconds(share).map { (Double(place), $0) }
                }
            )
        }
        let points = report.trace.points
        let end = points.last?.second ?? 0
        func overTime(_ title: String, _ value: (Trace.Point) -> Double?) -> String {
            plot(
                title, [("", points.compactMap { point in value(point).map { (point.second, $0) } })],
                marks: (0...4).map { Format.decimal(end * Double($0) / 4, 0) + " s" })
        }
        return """
            <!doctype html><html lang="en"><meta charset="utf-8"><title>flux-bench \(report.command)</title>
            <style>body{font:15px system-ui;max-width:64rem;margin:2rem auto}pre{overflow:auto}svg{width:31rem;font-size:13px}</style>
            <h1>flux-bench \(report.command)</h1><pre>\(escaped(report.table))</pre>
            \(plot("Latency in ms, by percentile", latencies, marks: percentiles.map { Format.decimal($0, 1) }))
            \(plot(report.offered))
            \(overTime("Deliveries a second") { $0.deliveriesPerSecond })
            \(overTime("Answers a second") { $0.answersPerSecond })
            \(overTime("Server's memory in MB") { $0.megabytes })
            </html>
            """
    }

    private static func plot(_ seconds: [OfferedSecond]) -> String {
        func line(_ name: String, _ value: (OfferedSecond) -> Int) -> Line {
            (name, seconds.enumerated().map { (Double($0), Double(value($1))) })
        }
        return plot(
            "Useful answers a second",
            [line("offered", \.offered), line("failed", \.failed), line("useful", \.useful)],
            marks: (0...4).map { "\((seconds.count - 1) * $0 / 4) s" })
    }

    /// Both axes begin at zero. - Parameter marks: spread evenly along the lower axis.
    private static func plot(_ title: String, _ lines: [Line], marks: [String]) -> String {
        let all = lines.flatMap(\.points)
        guard let right = all.map(\.x).max(), let top = all.map(\.y).max(), right > 0, top > 0 else { return "" }
        var parts = ["<text x='70' y='20' font-weight='bold'>\(title)</text>"]
        for step in 0...4 {
            let (height, value) = (240 - 50 * step, Format.decimal(top * Double(step) / 4, top < 20 ? 1 : 0))
            parts.append(
                "<path d='M70 \(height)h400' stroke='#ddd'/><text x='62' y='\(height + 4)' text-anchor='end'>\(value)</text>"
            )
        }
        for (index, mark) in marks.enumerated() {
            parts.append(
                "<text x='\(70 + 400 * index / (marks.count - 1))' y='260' text-anchor='middle'>\(mark)</text>")
        }
        for (index, line) in lines.enumerated() {
            let colour = colours[index % colours.count]
            let path = line.points.map { "\(Int(70 + 400 * $0.x / right)),\(Int(240 - 200 * $0.y / top))" }.joined(
                separator: " ")
            parts.append("<polyline points='\(path)' fill='none' stroke='\(colour)' stroke-width='2'/>")
            parts.append("<text x='80' y='\(58 + 16 * index)' fill='\(colour)'>\(line.name)</text>")
        }
        return "<svg viewBox='0 0 500 280' role='img'><title>\(title)</title>\(parts.joined())</svg>"
    }

    /// Violations quote the server, which may quote what people wrote.
    private static func escaped(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
    }
}
