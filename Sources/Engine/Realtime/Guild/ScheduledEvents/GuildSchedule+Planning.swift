import FluxCommands
import FluxCore
import FluxStore

/// Plans the operations on scheduled events. An event in a channel exists only for those who may view the channel.
extension GuildState {
    mutating func plan(
        _ operation: ScheduledEventOperation, _ id: Snowflake?, exception: Snowflake?, _ request: GuildRequest
    ) throws(APIError) -> GuildPlan {
        if operation == .advance { return try advance(id, request) }
        let (actor, zones) = (try actor(of: request), request.planning.zones)
        switch operation {
        case .list: return listEvents(request)
        case .create: return try createEvent(request, actor)
        case .calendar where id == nil:
            return calendar(of: scheduledEvents.all.values.sorted { $0.id < $1.id }, request)
        default: break
        }
        var event = try visibleEvent(id, to: actor.userID)
        var reader = request.reader
        switch operation {
        case .list, .create, .advance: throw .internalFailure
        case .get:
            let withCount = request.body["with_user_count"] == true
            return GuildPlan(reply: .ok { write(event, for: actor.userID, withCount: withCount, to: &$0) })
        case .calendar: return calendar(of: [event], request)
        case .users: return try listUsers(of: event, exception: exception, request)
        case .countUsers: return countUsers(of: event, request)
        case .addInterest: return try addInterest(in: event, request)
        case .removeInterest:
            let wasOn = scheduledEvents.isInterested(actor.userID, in: event.id)
            return GuildPlan(
                changes: wasOn ? [.scheduledEvent(.interest(event.id, actor.userID, isOn: false))] : [], reply: .nothing
            )
        case .update: return try update(event, request, actor)
        case .delete:
            try requireRight(to: event, request, actor)
            return GuildPlan(changes: closing(stageOf: event) + [.scheduledEvent(.deleted(event.id))], reply: .nothing)
        case .setException:
            try requireRight(to: event, request, actor)
            let new = try event.setException(exception, &reader, at: request.now, zones: zones)
            return GuildPlan(
                changes: saving(&event, at: request.now), reply: .ok { new.write(to: &$0, eventID: event.id) })
        case .deleteException:
            try requireRight(to: event, request, actor)
            try event.removeException(exception ?? Snowflake(0), at: request.now, zones: zones)
            return GuildPlan(changes: saving(&event, at: request.now), reply: .nothing)
        }
    }

    /// The time zones that must be at hand before a command is planned.
    func timeZones(in command: GuildCommand) -> [String] {
        var id: Snowflake?
        switch command.operation {
        case .scheduledEvent(let operation, let eventID, _) where operation.changesTimes: id = eventID
        case .voice(.closeStage, let channelID): id = stages[channelID]?.eventID
        default: return []
        }
        let asked = isMember(command.caller.userID) ? command.body["recurrence_rule"]?["time_zone"]?.stringValue : nil
        return [asked, id.flatMap { scheduledEvents.all[$0]?.series?.rule.timeZone }].compactMap(\.self)
    }

    // MARK: Access

    mutating func maySee(_ event: ScheduledEvent, _ userID: UserID) -> Bool {
        visibility(of: userID).map { event.channelID.map($0.contains) ?? true } ?? false
    }

    private mutating func visibleEvent(_ id: Snowflake?, to userID: UserID) throws(APIError) -> ScheduledEvent {
        guard let event = id.flatMap({ scheduledEvents.all[$0] }), maySee(event, userID) else { throw .unknownEvent }
        return event
    }

    /// CREATE_EVENTS covers one's own events, and MANAGE_EVENTS all. Both count in the event's channel.
    private mutating func requireRight(to event: ScheduledEvent, _ request: GuildRequest, _ actor: ActingMember)
        throws(APIError)
    {
        var held = actor.permissions
        if let channelID = event.channelID {
            held = try checkedPermissions(of: actor.userID, in: channelID, at: request.now)
            guard channels[channelID]?.kind == (event.kind == .stage ? .stage : .voice) else {
                let kind = event.kind == .stage ? "stage" : "voice"
                throw .form(["channel_id"], code: "BASE_TYPE_INVALID", message: "Must be a \(kind) channel.")
            }
            let needed: Permissions = event.kind == .stage ? [.manageChannels, .muteMembers, .moveMembers] : .connect
            guard held.isSuperset(of: needed) else { throw .missingPermissions }
        }
        guard held.contains(.manageEvents) || held.contains(.createEvents) && event.creatorID == actor.userID else {
            throw .missingPermissions
        }
        if let refusal = silence(of: actor.userID, at: request.now) { throw refusal }
    }

    // MARK: Changes

    private mutating func createEvent(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        var event = ScheduledEvent(id: try request.mint(), guildID: id, creatorID: actor.userID)
        var reader = request.reader
        try event.edit(&reader, at: request.now, zones: request.planning.zones)
        try requireRight(to: event, request, actor)
        guard scheduledEvents.open.count < ScheduledEvent.limit else {
            throw .tooMany("uncompleted guild scheduled events", ScheduledEvent.limit, code: 30038)
        }
        return GuildPlan(changes: saving(&event, at: request.now), reply: reply(with: event, to: actor.userID))
    }

    private mutating func update(_ old: ScheduledEvent, _ request: GuildRequest, _ actor: ActingMember)
        throws(APIError) -> GuildPlan
    {
        try requireRight(to: old, request, actor)
        var (event, reader) = (old, request.reader)
        let status = reader.choice("status", of: [1, 2, 3, 4]).value.flatMap(ScheduledEvent.Status.init)
        try event.edit(&reader, at: request.now, zones: request.planning.zones)
        try requireRight(to: event, request, actor)
        if let status { try event.setStatus(status, at: request.now, zones: request.planning.zones) }
        var opening: [GuildChange] = []
        if event.kind == .stage, event.status == .active, old.status != .active, let channelID = event.channelID {
            guard stages[channelID]?.eventID == nil else { throw .stageIsOpen }
            var stage = StageInstance(id: try request.mint(), guildID: id, channelID: channelID, topic: event.name)
            stage = stages[channelID] ?? stage
            (stage.eventID, event.stageID) = (event.id, stage.id)
            opening = [.stageChanged(stage)]
        }
        return GuildPlan(
            changes: opening + saving(&event, at: request.now), reply: reply(with: event, to: actor.userID))
    }

    private mutating func addInterest(in event: ScheduledEvent, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let userID = request.callerID
        if let refusal = silence(of: userID, at: request.now) { throw refusal }
        guard !event.isFinished else { throw .eventIsFinished }
        let reply = CommandReply.ok { writeInterest(of: userID, in: event.id, to: &$0) }
        guard !scheduledEvents.isInterested(userID, in: event.id) else { return GuildPlan(reply: reply) }
        guard scheduledEvents.users(of: event.id).count < ScheduledEvent.interestedLimit else {
            throw .tooMany("interested users", ScheduledEvent.interestedLimit, code: 0)
        }
        return GuildPlan(changes: [.scheduledEvent(.interest(event.id, userID, isOn: true))], reply: reply)
    }

    /// The reminders are queued in the transaction that marks them as sent, so a second run finds nothing to do.
    private func advance(_ id: Snowflake?, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        guard var event = id.flatMap({ scheduledEvents.all[$0] }) else { throw .unknownEvent }
        var reader = request.reader
        let now = max(request.now, reader.timestamp("now").value ?? request.now)
        let isEmpty = !voiceStates.values.contains { $0.channelID == event.channelID }
        let reminds = event.advance(to: now, isChannelEmpty: isEmpty, zones: request.planning.zones)
        return GuildPlan(
            changes: saving(&event, at: now) + (reminds ? [.scheduledEvent(.reminded(event.id))] : []), reply: .nothing)
    }

    /// The changes that store an event. One that has ended closes its stage, and the oldest finished event may have to go.
    private func saving(_ event: inout ScheduledEvent, at now: Timestamp) -> [GuildChange] {
        let old = scheduledEvents.all[event.id]
        guard event != old else { return [] }
        if let old, old.json != event.json { event.revise(at: now) }
        var changes: [GuildChange] = [.scheduledEvent(.saved(event))]
        if let old, event.stageID == nil { changes += closing(stageOf: old) }
        let finished = scheduledEvents.all.values.filter(\.isFinished)
        if event.isFinished, finished.count >= ScheduledEvent.limit,
            let oldest = finished.min(by: { $0.changedAt < $1.changedAt })
        {
            changes.append(.scheduledEvent(.dropped(oldest.id)))
        }
        return changes
    }

    // MARK: Stages and channels

    private func closing(stageOf event: ScheduledEvent) -> [GuildChange] {
        guard let stage = event.channelID.flatMap({ stages[$0] }), stage.eventID == event.id else { return [] }
        return [.stageClosed(stage)]
    }

    /// The changes that start the event for which a stage is opened.
    mutating func startingEvent(of stage: StageInstance, _ request: GuildRequest) throws(APIError) -> [GuildChange] {
        guard stage.eventID != nil else { return [] }
        var event = try visibleEvent(stage.eventID, to: request.callerID)
        guard event.channelID == stage.channelID else {
            throw .form(
                ["guild_scheduled_event_id"], code: "BASE_TYPE_INVALID", message: "Must be an event in this channel.")
        }
        try requireRight(to: event, request, actor(of: request))
        try event.setStatus(.active, at: request.now, zones: request.planning.zones)
        event.stageID = stage.id
        return saving(&event, at: request.now)
    }

    /// The changes that close a stage, and complete its event if it has one.
    func closing(_ stage: StageInstance, _ request: GuildRequest) throws(APIError) -> [GuildChange] {
        guard var event = stage.eventID.flatMap({ scheduledEvents.all[$0] }), event.status == .active else {
            return [.stageClosed(stage)]
        }
        try event.setStatus(.completed, at: request.now, zones: request.planning.zones)
        return saving(&event, at: request.now)
    }

    func deletions(ofEventsIn channelID: ChannelID) -> [GuildChange] {
        scheduledEvents.all.values.filter { $0.channelID == channelID }.sorted { $0.id < $1.id }.map {
            .scheduledEvent($0.isFinished ? .dropped($0.id) : .deleted($0.id))
        }
    }
}

extension ScheduledEventOperation {
    fileprivate var changesTimes: Bool { [.create, .update, .setException, .deleteException, .advance].contains(self) }
}
