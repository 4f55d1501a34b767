import FluxCore

/// Names the members who may do the same everywhere in a guild.
///
/// Rights follow from the roles alone, but for the owner and for members with an overwrite of their own: these are in a
/// class by themselves.
struct AccessKey: Hashable, Sendable {
    /// Sorted, without `@everyone`.
    var roles: [RoleID]
    var individual: UserID?
    /// Their roles in an undo's ceiling, if it lists them.
    var formerRoles: [RoleID]?

    func has(role: RoleID) -> Bool {
        let place = roles.place(for: role)
        return place < roles.count && roles[place] == role
    }
}

/// The permissions of the members of one class: computed once, shared by all of them.
struct AccessClass: Sendable {
    /// In the guild as a whole.
    var base: Permissions
    /// In each channel by dense index, a time-out not counted; nothing where no channel has the index.
    var permissions: [Permissions]
    /// What they see of each channel.
    var visible: VisibleChannels
    /// The same as the streams know it.
    var visibility: ChannelVisibility
}

/// A `ChannelVisibility` by dense index.
struct VisibleChannels: Hashable, Sendable {
    private(set) var viewed = ChannelSet()
    private(set) var withoutHistory = ChannelSet()

    mutating func set(_ permissions: Permissions, at index: Int) {
        let isViewed = permissions.contains(.viewChannel)
        if isViewed { viewed.insert(index) } else { viewed.remove(index) }
        if isViewed, !permissions.contains(.readMessageHistory) {
            withoutHistory.insert(index)
        } else {
            withoutHistory.remove(index)
        }
    }
}
