import FluxCore
import FluxSecurity
import Foundation

/// A plugin's files, with a valid manifest. `PluginWorker.check` checks their Lua.
package struct PluginCode: Sendable, Equatable {
    package static let fileLimit = 32
    package static let byteLimit = 512_000
    package static let mainFile = "main.lua"
    package static let testFile = "test.lua"

    /// By name, without the tests.
    package let files: [String: String]
    package let manifest: PluginManifest
    /// The SHA-256 of `files`, in hexadecimal.
    package let digest: String

    package init(files given: [String: String]) throws(PluginProblem) {
        var files: [String: String] = [:]
        var hashed: [UInt8] = []
        var size = 0
        for (name, text) in given.sorted(by: { $0.key < $1.key }) where name != Self.testFile {
            guard Self.isFileName(name) else {
                throw PluginProblem(
                    file: PluginProblem.excerpt(name),
                    message: "a file's name must be up to 60 letters, digits, hyphens or underscores, and then .lua")
            }
            size += text.utf8.count
            try Self.checkLimits(files: files.count + 1, bytes: size, at: name)
            let text = try Self.text(of: text.utf8, file: name)
            files[name] = text
            hashed += "\(name)\0\(text)\0".utf8
        }
        for name in [PluginManifest.file, Self.mainFile] where files[name] == nil {
            throw PluginProblem(file: name, message: "the file is missing")
        }
        self.files = files
        manifest = try PluginManifest(yaml: files[PluginManifest.file, default: ""])
        digest = Hexadecimal.encode(Digest.sha256(hashed))
    }

    /// Whether a file in a plugin's folder is installed with it. Tests and hidden files, such as an editor's, are not.
    package static func includes(_ name: String) -> Bool {
        name == PluginManifest.file || name.hasSuffix(".lua") && !name.hasPrefix(".") && name != testFile
    }

    package static func checkLimits(files: Int, bytes: Int, at file: String) throws(PluginProblem) {
        guard files > fileLimit || bytes > byteLimit else { return }
        throw PluginProblem(
            file: file, message: "a plugin may have at most \(fileLimit) files, with \(byteLimit / 1000) kB in all")
    }

    /// A file's text with line feeds, so that it does not matter which editor saved it.
    package static func text(of bytes: some Collection<UInt8>, file: String) throws(PluginProblem) -> String {
        let (carriage, feed) = (UInt8(ascii: "\r"), UInt8(ascii: "\n"))
        let lines: [UInt8] = zip([0] + bytes, bytes).compactMap { previous, byte in
            byte == carriage ? feed : previous == carriage && byte == feed ? nil : byte
        }
        guard !lines.contains(0), let text = String(bytes: lines, encoding: .utf8) else {
            throw PluginProblem(file: file, line: lines.firstNonTextLine ?? 1, message: "save the file as UTF-8 text")
        }
        // Nothing invisible stays in front, so that stored code reads the same again and keeps its digest.
        return String(text.unicodeScalars.drop(while: \.properties.isDefaultIgnorableCodePoint))
    }

    private static func isFileName(_ name: String) -> Bool {
        name == PluginManifest.file
            || name.hasSuffix(".lua") && (5...64).contains(name.utf8.count) && name.dropLast(4).isAlphanumeric(or: "-_")
    }
}

extension StringProtocol {
    /// Whether it has only ASCII letters, digits and these characters.
    func isAlphanumeric(or others: String) -> Bool {
        allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || others.contains($0)) }
    }
}
