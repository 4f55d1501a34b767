/// The `type` of a component in a message or a modal.
enum ComponentKind: Int {
    case row = 1
    case button = 2
    case stringMenu = 3
    case textInput = 4
    case userMenu = 5
    case roleMenu = 6
    case mentionableMenu = 7
    case channelMenu = 8
    case section = 9
    case text = 10
    case thumbnail = 11
    case gallery = 12
    case file = 13
    case separator = 14
    case container = 17
    case label = 18
    case upload = 19
    case radioGroup = 21
    case checkboxGroup = 22
    case checkbox = 23

    static let menus: [Self] = [.stringMenu, .userMenu, .roleMenu, .mentionableMenu, .channelMenu]
    static let inContainers: [Self] = [.row, .section, .text, .gallery, .file, .separator]
    /// The fields of a modal.
    static let inputs: [Self] = menus + [.textInput, .upload, .radioGroup, .checkboxGroup, .checkbox]

    init?(of component: JSON) { self.init(rawValue: component["type"]?.intValue ?? 0) }
}
