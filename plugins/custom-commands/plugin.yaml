api: 1
id: custom-commands
name: Custom commands
version: 1.1.0
description: Answers commands such as !rules, or words in a message, with your own text.
permissions: [VIEW_CHANNEL, SEND_MESSAGES, SEND_MESSAGES_IN_THREADS, EMBED_LINKS]
events: [MESSAGE_CREATE]
imports:
  - key: commands
    into: settings
    label: Import commands
    help: Choose a CSV file with the columns trigger and response, and perhaps match.
    columns: {trigger: [command, name, tag], response: [reply, answer, content, message, text]}
settings:
  - key: commands
    type: list
    label: Commands
    help: If several fit a message, the first one answers.
    required: true
    max_items: 1000
    fields:
      - {key: trigger, type: text, label: Command or words, help: "For example: !rules", required: true, max_length: 100}
      - key: match
        type: choice
        label: Answer when a message
        default: start
        required: true
        choices:
          - {value: start, label: Starts with these words}
          - {value: exact, label: Has only these words}
          - {value: words, label: Contains these words}
          - {value: anywhere, label: "Contains this text, even inside a word"}
      - key: response
        type: text
        label: Response
        help: "{user} mentions the member, and {name} is their name."
        required: true
        multiline: true
        max_length: 1800
  - key: cooldown
    type: number
    label: Cooldown in seconds
    help: The same response is not repeated in a channel for this long.
    default: 3
    required: true
    min: 0
    max: 60
