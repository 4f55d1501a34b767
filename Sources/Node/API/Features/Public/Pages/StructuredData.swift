import FluxCore
import FluxStore

/// Describes a page in schema.org's terms, with the properties that Google Search documents for them.
struct StructuredData {
    let view: ChannelView
    let url: (Message) -> String

    /// A post with a marked answer is a question. Any other is a discussion, because nothing says that it asks something.
    func post(_ post: PublicPost, first: Message, answer: Message?, replies: [Message]) -> JSON {
        guard let answer else {
            return document(
                item(
                    "DiscussionForumPosting", first, title: post.title,
                    [
                        "headline": .string(post.title), "commentCount": JSON(post.replyCount),
                        "comment": .array(replies.map { item("Comment", $0) }),
                    ]))
        }
        let others = replies.filter { $0.id != answer.id }
        let question = item(
            "Question", first, title: post.title,
            [
                "name": .string(post.title), "answerCount": JSON(post.replyCount),
                "acceptedAnswer": item("Answer", answer), "suggestedAnswer": .array(others.map { item("Answer", $0) }),
            ])
        return document(["@type": "QAPage", "mainEntity": question])
    }

    func announcement(_ message: Message, title: String) -> JSON {
        document(item("BlogPosting", message, title: title, ["headline": .string(title)]))
    }

    private func item(_ type: String, _ message: Message, title: String = "…", _ more: JSON = [:]) -> JSON {
        let text = view.text(of: message)
        let author: JSON = ["@type": "Person", "name": .string(view.authorName(of: message))]
        var object = JSONObject()
        object["@type"] = .string(type)
        object["url"] = .string(url(message))
        object["author"] = author
        object["datePublished"] = .string(message.createdAt.secondText)
        object["dateModified"] = message.editedAt.map { JSON.string($0.secondText) }
        object["text"] = .string(text.isEmpty ? title : text)
        for member in more.objectValue?.members ?? [] where member.value != .array([]) {
            object[member.key] = member.value
        }
        return .object(object)
    }

    private func document(_ item: JSON) -> JSON {
        let context = JSONObject([.init(key: "@context", value: "https://schema.org")])
        return .object(context.merging(item.objectValue ?? JSONObject()))
    }
}
