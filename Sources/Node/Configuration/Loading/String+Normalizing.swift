import Foundation

/// Recovers the intended value from text that people typed, pasted, or had a program write.
extension String {
    /// Of a value in a shell, a file of variables or a file of its own: without white space around it, and without quotation
    /// marks around the whole, which programs that know no shell syntax leave there.
    package var normalized: String {
        let text = withoutInvisibleMarks.trimmed
        guard text.count > 1, let first = text.first, let last = text.last else { return String(text) }
        let isQuoted = [QuotationMarks.double, QuotationMarks.single].contains {
            $0.contains(first) && $0.contains(last)
        }
        return String(isQuoted ? text.dropFirst().dropLast().trimmed : text)
    }

    /// Without the marks for line breaking and writing direction that copying from pages, chats and dialogs brings along.
    /// Those that change what is read, as in Persian and in emoji, stay.
    var withoutInvisibleMarks: String {
        func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
            switch scalar.value {
            case 0xAD, 0x200B, 0x200E, 0x200F, 0x202A...0x202E, 0x2060, 0x2066...0x2069, 0xFEFF: true
            default: false
            }
        }
        guard unicodeScalars.contains(where: isInvisible) else { return self }
        return String(UnicodeScalarView(unicodeScalars.filter { !isInvisible($0) }))
    }

    /// Of a path: `~` at its beginning is the home directory, as in a shell, unless there is a file of that very name. Nil
    /// when there is no such user.
    package var asPath: String? {
        guard hasPrefix("~"), !FileManager.default.fileExists(atPath: self) else { return self }
        let path = URL(fileURLWithPath: self).path
        return path.contains("/~") ? nil : path
    }

    /// Whether a part of it, as in a shell or a compose file, stands for a variable, which nothing here replaces.
    var namesVariable: Bool {
        split(separator: "${", omittingEmptySubsequences: false).dropFirst().contains { rest in
            rest.first.map { $0.isLetter || $0 == "_" } == true && rest.contains("}")
        }
    }
}

/// The characters that people and their word processors take for quotation marks.
enum QuotationMarks {
    static let double: Set<Character> = ["\"", "“", "”", "„", "‟"]
    static let single: Set<Character> = ["'", "‘", "’", "‚", "‛"]
}
