import FluxCore

extension APIError {
    /// There is no such plugin or address.
    static let unknownPlugin = APIError(status: 404, code: 910_160, message: "Unknown Plugin")
    static let pluginTakesNoRequests = APIError(
        status: unknownPlugin.status, code: unknownPlugin.code, message: "This plugin takes no incoming requests.")
    static let pluginConflict = APIError(
        status: 409, code: 910_161, message: "Somebody else is changing this plugin. Try again.")
    static let pluginBanned = APIError(
        status: bannedFromGuild.status, code: bannedFromGuild.code,
        message: "This plugin's bot is banned. Unban it first.")
    static let consentRequired = form(
        ["consent"], code: "PLUGIN_CONSENT_REQUIRED", message: "The plugin was updated. Review what it may do now.")

    static func invalidPlugin(_ message: String, field: String = "files") -> APIError {
        form([field], code: "PLUGIN_INVALID", message: message)
    }

    static func beyondOwnRights(_ message: String) -> APIError {
        APIError(status: missingPermissions.status, code: missingPermissions.code, message: message)
    }
}
