import FluxCore

/// The line of text under a voice channel's name. It is never empty.
package struct VoiceStatus: Sendable, Equatable {
    package let text: String
    /// Whether anybody has been in the channel since it was set. Only then does an empty channel clear it.
    package let wasOccupied: Bool

    package init(text: String, wasOccupied: Bool) { (self.text, self.wasOccupied) = (text, wasOccupied) }
}

extension Statement {
    /// Stores a voice channel's status; nil deletes it.
    package static func setVoiceStatus(_ status: VoiceStatus?, of id: ChannelID, in guildID: GuildID) -> Statement {
        guard let status else { return Statement(deleteVoiceStatus, [.id(id)]) }
        return Statement(putVoiceStatus, [.id(id), .id(guildID), .text(status.text), .bool(status.wasOccupied)])
    }

    private static let putVoiceStatus = PreparedQuery(
        "voiceStatuses.put",
        """
        INSERT INTO voice_statuses (channel_id, guild_id, status, was_occupied) VALUES ($1, $2, $3, $4)
        ON CONFLICT (channel_id) DO UPDATE SET status = $3, was_occupied = $4
        """, [.int8, .int8, .text, .bool])

    private static let deleteVoiceStatus = PreparedQuery(
        "voiceStatuses.delete", "DELETE FROM voice_statuses WHERE channel_id = $1", [.int8])
}
