import FluxCore

/// The audit entries of screening, join requests, onboarding and the welcome screen.
extension GuildState {
    func deeds(of change: NewMemberChange) -> [Deed] {
        switch change {
        case .settingsChanged(let new):
            return difference(.guildUpdate, id, newMembers, new)
                + difference(.onboardingUpdate, nil, newMembers.onboarding, new.onboarding)
                + promptDeeds(from: newMembers.onboarding.prompts, to: new.onboarding.prompts)
        case .requestChanged(let request, _) where request.reviewerID != nil:
            // Discord has no action for a review.
            let after: JSON = [
                "application_status": .string(request.status.rawValue),
                "rejection_reason": request.rejectionReason.map(JSON.string) ?? .null,
            ]
            let changes = AuditEntry.changes(
                from: ["application_status": "SUBMITTED"], to: after, keys: ["application_status", "rejection_reason"])
            return [Deed(action: .memberUpdate, target: request.userID, changes: changes)]
        case .requestChanged, .requestDeleted, .pendingCleared, .responsesChanged: return []
        }
    }

    private func promptDeeds(from old: [Onboarding.Prompt], to new: [Onboarding.Prompt]) -> [Deed] {
        let deleted = old.filter { prompt in !new.contains { $0.id == prompt.id } }
        return deleted.flatMap { difference(.promptDelete, $0.id, $0, nil) }
            + new.flatMap { prompt in
                let former = old.first { $0.id == prompt.id }
                return difference(former == nil ? .promptCreate : .promptUpdate, prompt.id, former, prompt)
            }
    }
}

/// Which parts are on shows in the entry of the guild's `features`.
extension NewMemberSettings: Audited {
    static let auditedKeys = ["form_fields", "form_description", "welcome_channels", "welcome_description"]
    var auditedObject: JSON {
        let (form, welcome) = (screening.json, welcomeScreen.json)
        return form.overlaid(with: welcome).overlaid(with: [
            "form_description": form["description"] ?? .null, "welcome_description": welcome["description"] ?? .null,
        ])
    }
}

extension Onboarding: Audited {
    static let auditedKeys = ["enabled", "mode", "default_channel_ids"]
    var auditedObject: JSON { json }
}

extension Onboarding.Prompt: Audited {
    static let auditedKeys = ["title", "options", "type", "single_select", "required", "in_onboarding"]
    var auditedObject: JSON { json }
}
