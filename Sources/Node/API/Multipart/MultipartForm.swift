import FluxCore
import FluxFiles
import HTTPTypes
import Hummingbird
import NIOCore

/// A complete multipart request: its JSON and its files.
public struct MultipartForm: Sendable {
    /// One file as it was sent.
    public struct File: Sendable {
        /// n of `files[n]`; of a file that asks for no number of its own the next free one.
        public let index: Int
        /// The name in the part's header, not cleaned; nil if it had none.
        public let filename: String?
        /// The media type in the part's header, without parameters.
        public let contentType: String?
        /// The bytes.
        public let content: UploadedContent
    }

    /// The contents of `payload_json`, followed by the plain fields; nil if there were neither.
    public let payload: JSON?
    /// The files by growing index.
    public let files: [File]

    /// Reads a request's whole body. Parts may come in any order; the one named `payload_json` is JSON whatever type it
    /// claims. Throws 413/40005 beyond a limit, 400/50109 for JSON that is none, 400/50035 for a body that is no form.
    /// - Parameter fields: the text fields that are read besides those of a message.
    public static func read(
        _ request: Request, limits: MultipartLimits, spool: UploadSpool, fields: Set<String> = []
    ) async throws -> MultipartForm {
        guard let boundary = request.headers[.contentType].flatMap(MultipartParser.boundary(ofContentType:)) else {
            throw malformed
        }
        try BodyCollector.refuseAnnounced(beyond: limits.totalBytes, request)
        return try await BodyBudget.receiving(upTo: limits.fieldBytes) {
            try await parse(request.body, boundary: boundary, limits: limits, spool: spool, fields: fields)
        }
    }

    private static func parse(
        _ body: RequestBody, boundary: String, limits: MultipartLimits, spool: UploadSpool, fields: Set<String>
    ) async throws -> MultipartForm {
        var assembly = MultipartAssembly(spool: spool, fieldRoom: limits.fieldBytes, moreFields: fields)
        do {
            var parser = MultipartParser(boundary: boundary, limits: limits)
            for try await piece in body {
                BodyBudget.count(piece.readableBytes)
                try parser.feed(piece)
                while let event = try parser.next() { try await assembly.take(event) }
            }
            try parser.finish()
        } catch let error as MultipartError {
            switch error {
            case .tooLarge: throw limits.refusal
            case .tooManyMarks(let complaint):
                throw APIError.form(["Content-Disposition"], code: "MAX_COMBINING_MARKS_EXCEEDED", message: complaint)
            case .notUTF8:
                throw APIError.form(
                    ["Content-Disposition"], code: "BASE_TYPE_INVALID",
                    message: "Send the names of fields and files in UTF-8.")
            case .tooManyParts:
                throw APIError.form(
                    ["attachments"], code: "BASE_TYPE_MAX_LENGTH",
                    message: "Must be \(limits.files) or fewer in length, in a form of at most \(limits.parts) parts.")
            case .malformed, .truncated: throw malformed
            }
        }
        return try assembly.form()
    }

    fileprivate static let malformed = APIError.form(
        [], code: "CONTENT_TYPE_INVALID", message: "The body is not a valid multipart form.")
}

/// Puts a form together from the events of its parser.
private struct MultipartAssembly: ~Copyable {
    private let spool: UploadSpool
    /// How many bytes of fields may still come.
    private var fieldRoom: Int
    private let fieldLimit: Int
    private let moreFields: Set<String>
    private var part: MultipartPart?
    private var field = ByteBuffer()
    private var upload: UploadWriter?
    private var payload: JSON?
    private var fields = FormFields()
    private var files: [Int: MultipartForm.File] = [:]
    /// Those whose number was taken, or who asked for none, in their order.
    private var unnumbered: [(part: MultipartPart, content: UploadedContent)] = []

    init(spool: UploadSpool, fieldRoom: Int, moreFields: Set<String>) {
        self.moreFields = moreFields
        self.spool = spool
        (self.fieldRoom, fieldLimit) = (fieldRoom, fieldRoom)
    }

    func form() throws(APIError) -> MultipartForm {
        var files = files
        var next = 0
        for (part, content) in unnumbered {
            while files[next] != nil { next += 1 }
            files[next] = MultipartForm.File(part, index: next, content)
        }
        return MultipartForm(
            payload: try fields.completing(payload), files: files.values.sorted { $0.index < $1.index })
    }

    mutating func take(_ event: MultipartParser.Event) async throws {
        switch event {
        case .begin(let part):
            self.part = part
            field.clear()
            if part.isFile { upload = try spool.begin() }
        case .content(var bytes):
            if upload != nil {
                try await upload?.append(bytes)
            } else if let part, isField(part) {
                fieldRoom -= bytes.readableBytes
                guard fieldRoom >= 0 else { throw MultipartError.tooLarge }
                if fieldLimit - fieldRoom > BodyBudget.freeBytes { try await BodyBudget.reserve(fieldLimit) }
                field.writeBuffer(&bytes)
            }
        case .end:
            try await end()
        case .finished:
            break
        }
    }

    private func isField(_ part: MultipartPart) -> Bool {
        FormFields.isField(part.name) || moreFields.contains(part.name)
    }

    private mutating func end() async throws {
        guard let part else { return }
        self.part = nil
        if let upload = upload.take() {
            try keep(part, try await upload.finish())
        } else if part.name == "payload_json" {
            payload = try JSON.parse(input: field.readableBytesView, limits: .request)
        } else if isField(part) {
            guard let text = String(validating: field.readableBytesView, as: UTF8.self) else {
                throw APIError.form([part.name], code: "STRING_TYPE_CONVERT", message: "The text is not UTF-8.")
            }
            try fields.add(part.name, text)
        }
    }

    private mutating func keep(_ part: MultipartPart, _ content: UploadedContent) throws {
        guard let index = part.fileIndex, files[index] == nil else {
            // `attachments` speaks of a number, so two of one cannot be told apart. Scripts send several parts called `file`.
            guard !part.name.hasPrefix("files[") || part.fileIndex == nil else { throw MultipartForm.malformed }
            return unnumbered.append((part, content))
        }
        files[index] = MultipartForm.File(part, index: index, content)
    }
}

extension MultipartForm.File {
    fileprivate init(_ part: MultipartPart, index: Int, _ content: UploadedContent) {
        self.init(index: index, filename: part.filename, contentType: part.contentType, content: content)
    }
}
