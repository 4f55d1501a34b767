/// One version of a plugin with its worker. After an update, the former worker ends with its last handler.
final class LoadedPlugin: Sendable {
    let code: PluginCode
    let worker: PluginWorker

    init(_ code: PluginCode) {
        self.code = code
        worker = PluginWorker(files: code.files, on: PluginActor.executor.eventLoop)
    }

    deinit { worker.stop() }
}
