import FluxCore

/// Hides a plugin's secrets in its log. It finds their parts too, because errors and requests quote them cut off or escaped.
struct Redactor {
    /// The fewest bytes that count as a part.
    private static let partBytes = 8

    private var parts: Set<ArraySlice<UInt8>> = []
    private var lengths: Set<Int> = []

    init(hiding secrets: [String] = []) {
        for secret in secrets {
            let quoted = JSON.string(secret).encoded().dropFirst().dropLast()
            for form in [Array(secret.utf8), Array(PercentEncoding.encode(secret).utf8), Array(quoted)] {
                let length = min(form.count, Self.partBytes)
                guard length > 0 else { continue }
                lengths.insert(length)
                for start in 0...form.count - length { parts.insert(form[start..<start + length]) }
            }
        }
    }

    /// Replaces each run of such parts by `***`.
    func redact(_ text: String) -> String {
        guard !parts.isEmpty else { return text }
        let bytes = Array(text.utf8)
        var (shown, hiddenUntil) = ([UInt8](), -1)
        for start in bytes.indices {
            let ends = lengths.map { start + $0 }.filter { $0 <= bytes.count && parts.contains(bytes[start..<$0]) }
            if let end = ends.max() {
                if start > hiddenUntil { shown += "***".utf8 }
                hiddenUntil = max(hiddenUntil, end)
            }
            if start >= hiddenUntil { shown.append(bytes[start]) }
        }
        return String(decoding: shown, as: UTF8.self)
    }
}
