/// A place for a picture: in the guild itself, in a role or in a scheduled event.
package struct GuildPicture: Hashable, Sendable {
    /// The raw value is sent between nodes, and stored as the kind in `imported_ids`.
    package enum Kind: Int, CaseIterable, Sendable {
        case icon = 5
        case splash, banner, role, event
    }

    package let kind: Kind
    /// Of the guild, the role or the event.
    package let id: Snowflake

    package init(_ kind: Kind, of id: Snowflake) { (self.kind, self.id) = (kind, id) }
}
