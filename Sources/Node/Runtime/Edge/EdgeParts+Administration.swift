import CoreMetrics
import FluxAPI
import FluxConfiguration
import FluxCore
import FluxStore
import Logging

extension EdgeParts {
    /// Adds the administrators' API. The node also serves it on its admin port, and obeys its bans.
    func makeAdministration() -> (api: Administration, chore: Chore) {
        let (realtime, logger) = (engine.realtime, logger)
        let orders = AdminStateCache(store.database) { name, order in
            switch name {
            case .announcement: realtime.tellPeople(.announcementUpdate, ["announcement": order ?? .null])
            case .logLevel:
                LogSink.standardError.orderedLevel = order?["text"]?.stringValue.flatMap(Logger.Level.init(rawValue:))
            }
        }
        let api = Administration(
            system: accounts, services: services, settings: store.settings, orders: orders,
            connectedUsers: realtime.users)
        api.register(in: routes)
        return (
            api,
            {
                await Rounds.run(
                    every: .seconds(1), orWarn: "bans and announcements are read later", logger, orders.refresh)
            }
        )
    }

    /// Adds reports, push and the watch on the disk.
    func addAdministration() throws(CommandFailure) -> [Chore] {
        ReportFeature(store.database, services: services).register(in: routes)
        let courier = WebPushClient(store.database, http: outgoing, contact: engine.address.origin)
        PushFeature(courier: courier).register(in: routes)
        let sender = PushSender(engine.realtime.pushQueue, courier: courier, services: services, logger: logger)
        let (reports, logger) = (Reports(store.database), logger)
        let purge: Chore = {
            await Rounds.run(every: .seconds(3_600), orWarn: "old reports are deleted later", logger, reports.purge)
        }
        return [{ await sender.run() }, purge, watchDisk]
    }

    private var watchDisk: Chore {
        { [storage, logger] in
            guard let files = storage.own as? DirectoryStorage else { return }
            await Rounds.run(every: .seconds(10), orWarn: "uploads are refused; see storage.keep_free", logger) {
                guard let room = try await files.room() else { return }
                Gauge(label: "flux_file_room_bytes").record(room)
                if room == 0 { throw StorageError.full }
            }
        }
    }
}

extension SharedSettings: AdministeredSettings {
    func change(_ key: String, to value: String) async throws -> JSON {
        do {
            return try await set(key, to: value)
        } catch {
            guard error.status == .usage else { throw APIError.serviceUnavailable }
            throw APIError.form(["value"], code: "BASE_TYPE_INVALID", message: error.message)
        }
    }
}
