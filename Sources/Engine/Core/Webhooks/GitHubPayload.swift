/// Translates a delivery of a GitHub webhook into the body of a message.
public struct GitHubPayload {
    private let payload: JSON

    /// One line of news, with the place that it links to.
    private struct News {
        var title: String
        var link: JSON?
        var details: String?
        var colour: Int?
    }

    private static let green = 0x2D_A44E
    private static let red = 0xCF_222E
    private static let purple = 0x82_50DF
    private static let commitsShown = 5

    /// - Parameter event: the header `X-GitHub-Event`.
    /// - Returns: nil for events and actions that are not worth a message, such as `ping` or a new label.
    public static func message(_ payload: JSON, event: String) throws(APIError) -> JSON? {
        var reader = BodyReader(payload)
        try reader.finish()
        let delivery = GitHubPayload(payload: payload)
        guard let news = delivery.news(of: event) else { return nil }
        _ = reader.require("repository", reader.object("repository"))
        try reader.finish()
        var fitter = EmbedFitter()
        let sender = payload["sender"]
        let embed = JSON(members: [
            "title": fitter.text("[\(delivery["repository", "full_name"])] \(news.title)", 256),
            "url": EmbedFitter.link(news.link ?? payload["repository"]?["html_url"]),
            "description": fitter.text(news.details, 4096), "color": news.colour.map { JSON($0) },
            "author": fitter.author(
                sender?["login"]?.stringValue, link: sender?["html_url"], icon: sender?["avatar_url"]),
        ])
        return ["embeds": [embed]]
    }

    private func news(of event: String) -> News? {
        let action = self["action"]
        switch (event, action) {
        case ("push", _): return push
        case ("create", _): return News(title: "New \(self["ref_type"]): \(self["ref"])")
        case ("delete", _): return News(title: "Deleted \(self["ref_type"]): \(self["ref"])")
        case ("fork", _): return about("forkee", "Fork created: \(self["forkee", "full_name"])")
        case ("public", _): return News(title: "The repository is public")
        case ("watch", "started"): return News(title: "New star")
        case ("member", "added"): return about("member", "New collaborator: \(self["member", "login"])")
        case ("release", "published"): return about("release", "Release published: \(self["release", "tag_name"])")
        case ("issues", "opened"), ("issues", "reopened"), ("issues", "closed"): return change("Issue", "issue")
        case ("pull_request", "opened"), ("pull_request", "reopened"), ("pull_request", "closed"):
            return change("Pull request", "pull_request")
        case ("discussion", "created"): return about("discussion", "New discussion \(topic("discussion"))")
        case ("issue_comment", "created"): return about("comment", "New comment on \(topic("issue"))")
        case ("discussion_comment", "created"): return about("comment", "New comment on \(topic("discussion"))")
        case ("commit_comment", "created"):
            return about("comment", "New comment on commit \(self["comment", "commit_id"].prefix(7))")
        case ("pull_request_review_comment", "created"):
            return about("comment", "New review comment on \(topic("pull_request"))")
        case ("pull_request_review", "submitted"):
            return about(
                "review", "Review (\(self["review", "state"].replacing("_", with: " "))) of \(topic("pull_request"))")
        case ("check_run", "completed"):
            return check(event, name: self[event, "name"], branch: self[event, "check_suite", "head_branch"])
        case ("check_suite", "completed"):
            return check(event, name: self[event, "app", "name"], branch: self[event, "head_branch"])
        default: return nil
        }
    }

    private var push: News? {
        let commits = payload["commits"]?.arrayValue ?? []
        let branch = self["ref"].split(separator: "/", maxSplits: 2).last ?? ""
        let isForced = payload["forced"] == true
        // A new or deleted branch has an event of its own.
        guard !commits.isEmpty || isForced else { return nil }
        let lines = commits.prefix(Self.commitsShown).map { json in
            let commit = GitHubPayload(payload: json)
            let subject = EmbedFitter.cut(String(commit["message"].prefix { !$0.isNewline }), 72) ?? ""
            let id = EmbedFitter.markdownLink("`\(commit["id"].prefix(7))`", to: json["url"])
            return "\(id) \(EmbedFitter.escaped("\(subject) – \(commit["author", "name"])"))"
        }
        let count = commits.count == 1 ? "1 new commit" : "\(commits.count) new commits"
        return News(
            title: isForced ? "Force push to \(branch)" : "\(count) on \(branch)", link: payload["compare"],
            details: lines.joined(separator: "\n"), colour: isForced ? Self.red : Self.purple)
    }

    private func change(_ noun: String, _ key: String) -> News {
        let action = payload[key]?["merged"] == true ? "merged" : self["action"]
        var news = about(key, "\(noun) \(action): \(topic(key))")
        if action != "opened" { news.details = nil }
        news.colour = ["merged": Self.purple, "closed": Self.red][action] ?? Self.green
        return news
    }

    private func check(_ key: String, name: String, branch: String) -> News {
        let conclusion = self[key, "conclusion"]
        var news = about(
            key, "\(name): \(conclusion.replacing("_", with: " "))\(branch.isEmpty ? "" : " on \(branch)")")
        news.colour = ["success": Self.green, "failure": Self.red, "timed_out": Self.red][conclusion]
        return news
    }

    private func about(_ key: String, _ title: String) -> News {
        News(title: title, link: payload[key]?["html_url"], details: EmbedFitter.cut(self[key, "body"], 500))
    }

    private func topic(_ key: String) -> String { "#\(self[key, "number"]) \(self[key, "title"])" }

    /// The text or number at a path; empty if there is none.
    private subscript(path: String...) -> String {
        let value = path.reduce(Optional(payload)) { $0?[$1] }
        return value?.stringValue ?? value?.intValue?.description ?? ""
    }
}
