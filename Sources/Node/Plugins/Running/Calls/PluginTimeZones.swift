import FluxCore
import FluxStore

extension TimeZoneCache {
    /// From 2 January 1970 until 30 December 9999, so that every local time is within those years.
    private static let pluginSeconds = 86_400...253_402_214_400

    /// Answers a plugin's call with a zone's offset at a moment or at a local time, or with null for an unknown zone.
    @PluginActor func offset(
        for arguments: CallArguments
    ) async throws -> JSON {
        let seconds = Int64(try arguments.number("seconds", in: Self.pluginSeconds))
        let name = try arguments.text("zone")
        guard let zone = try await zones(named: [name])[name] else { return .null }
        if arguments["is_local"] == true { return JSON(Int(seconds - zone.moment(atLocalTime: seconds).seconds)) }
        return JSON(Int(zone.offset(at: Timestamp(milliseconds: seconds * 1000))))
    }
}
