/// A whole number and a unit.
enum Quantity {
    /// - Parameters:
    ///   - units: what a unit may be called, in lower case, and how much it is.
    ///   - bare: what a number without a unit counts.
    static func parse(_ text: some StringProtocol, units: [String: Int], bare: Int?) -> Int? {
        let digits = text.prefix { $0.isASCII && $0.isNumber }
        guard let number = Int(digits) else { return nil }
        let name = text.dropFirst(digits.count).trimmed.lowercased()
        guard let factor = name.isEmpty ? bare : units[name] else { return nil }
        let (product, overflow) = number.multipliedReportingOverflow(by: factor)
        return overflow ? nil : product
    }

    /// The reason why a number with a point or a comma is refused: 1.500 is another number from country to country.
    static func objection(to text: String) -> String? {
        guard text.first?.isNumber == true, text.contains(where: { $0 == "." || $0 == "," }) else { return nil }
        return "write a whole number without point or comma, in a smaller unit if necessary"
    }
}
