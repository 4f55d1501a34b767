import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxPlugins
import Foundation
import NIOPosix

/// A plugin's folder on this machine.
struct PluginFolder: ExpressibleByArgument, Sendable {
    let path: String

    init(argument: String) { path = argument }

    var defaultValueDescription: String { path }

    /// The manifest and the Lua files, without the tests. Hidden files, such as an editor's, are left out.
    func read() throws(PluginProblem) -> [String: String] {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
            throw PluginProblem(file: path, message: "this is not a folder that can be read")
        }
        guard names.contains(PluginManifest.file) else {
            throw PluginProblem(file: path, message: "the folder has no plugin.yaml; `flux plugin new` creates one")
        }
        let sources = names.filter { PluginCode.includes($0) && $0 != PluginManifest.file }
        var files: [String: String] = [:]
        for name in [PluginManifest.file] + sources.sorted() {
            files[name] = try read(name)
            try PluginCode.checkLimits(files: files.count, bytes: files.values.map(\.utf8.count).reduce(0, +), at: name)
        }
        return files
    }

    /// As `read()`, but the path may also be that of an archive.
    func readOrUnpack() throws(PluginProblem) -> [String: String] {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return try read() }
        try PluginArchive.checkSize(status.st_size)
        guard let bytes = FileManager.default.contents(atPath: path) else {
            throw PluginProblem(file: path, message: "the file cannot be read")
        }
        return try PluginArchive.files(in: Array(bytes))
    }

    func read(_ name: String) throws(PluginProblem) -> String {
        // Opening a named pipe would block.
        var status = stat()
        guard stat("\(path)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            let file = FileHandle(forReadingAtPath: "\(path)/\(name)"),
            let bytes = try? Array(file.read(upToCount: PluginCode.byteLimit + 1) ?? Data())
        else { throw PluginProblem(file: name, message: "the file is missing or cannot be read") }
        try PluginCode.checkLimits(files: 1, bytes: bytes.count, at: name)
        return try PluginCode.text(of: bytes, file: name)
    }

    /// Writes the template, and the annotations for Lua's language server. It overwrites nothing.
    func create() throws(CommandFailure) {
        let folder = URL(fileURLWithPath: path).standardizedFileURL
        let id = folder.lastPathComponent
        guard PluginManifest.isID(id) else {
            throw CommandFailure(.usage, "a plugin's name must be \(PluginManifest.idRule), such as dice-roller")
        }
        let name = id.prefix(1).uppercased() + id.dropFirst().replacing("-", with: " ")
        let embedded = EmbeddedFiles.folders
        var files = embedded["template", default: [:]].mapValues {
            $0.replacing("$ID", with: id).replacing("$NAME", with: name)
        }
        files[".luarc.json"] = embedded["annotations"]?["luarc.json"]
        files[".flux/testing.lua"] = embedded["annotations"]?["testing.lua"]
        files[".flux/flux.lua"] = embedded["plugins"]?["flux.lua"]
        if let taken = files.keys.filter({ FileManager.default.fileExists(atPath: "\(folder.path)/\($0)") }).max() {
            throw CommandFailure(.cannotCreate, "\(path)/\(taken) exists already; nothing was changed")
        }
        do {
            try FileManager.default.createDirectory(atPath: folder.path + "/.flux", withIntermediateDirectories: true)
            for (name, text) in files {
                try Data(text.utf8).write(to: folder.appending(path: name), options: .withoutOverwriting)
            }
        } catch {
            throw CommandFailure(explaining: error)
        }
    }
}

extension PluginCode {
    /// Checks the Lua too, as a server will.
    init(checking files: [String: String]) async throws(PluginProblem) {
        try self.init(files: files)
        try await PluginWorker.check(self.files, on: MultiThreadedEventLoopGroup.singleton)
    }

    /// The body of the request that installs it.
    var upload: JSON { ["files": filesJSON] }
}
