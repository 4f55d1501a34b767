api: 1
id: levels
name: Levels
version: 1.1.0
description: Members earn XP by chatting, reach levels, and get roles as rewards.
permissions: [VIEW_CHANNEL, SEND_MESSAGES, SEND_MESSAGES_IN_THREADS, MANAGE_ROLES]
events: [MESSAGE_CREATE]
commands:
  - name: rank
    description: Shows a member's level
    options:
      - {name: member, type: USER, description: Somebody other than you}
  - {name: leaderboard, description: Shows the ten members with the most XP}
  - name: xp
    description: Changes a member's XP
    default_member_permissions: MANAGE_GUILD
    options:
      - name: set
        type: SUB_COMMAND
        description: Sets a member's XP
        options:
          - {name: member, type: USER, description: The member, required: true}
          - {name: xp, type: INTEGER, description: Their new XP, required: true, min_value: 0, max_value: 1000000000}
      - name: reset
        type: SUB_COMMAND
        description: Sets a member's XP to 0
        options:
          - {name: member, type: USER, description: The member, required: true}
imports:
  - key: xp
    into: member_storage
    label: Import XP
    help: Choose MEE6's leaderboard as JSON, or a CSV file with the columns id and xp.
    max: 1000000000
    columns: {xp: [total xp, experience, exp]}
settings:
  - key: message
    type: text
    label: Level-up message
    help: "{user} mentions the member, {name} is their name, and {level} is their new level. Leave it empty to post nothing."
    default: "{user} reached level {level}!"
    max_length: 1500
  - key: channel
    type: channel
    label: Level-up channel
    help: Without one, the message is posted where the member wrote.
  - key: rewards
    type: list
    label: Role rewards
    help: Members who are already past a reward get it with their next level.
    max_items: 20
    fields:
      - {key: level, type: number, label: Level, required: true, min: 1, max: 1000}
      - {key: role, type: role, purpose: offered, label: Role, required: true}
  - key: xp
    type: number
    label: XP for a message
    help: One message a minute counts. Level 1 takes 100 XP, level 5 takes 1,150, and level 10 takes 4,675.
    default: 20
    required: true
    min: 1
    max: 1000
  - key: ignored_channels
    type: list
    of: channel
    label: Channels without XP
    help: Their threads still count. You need not list private channels, because the plugin does not see them.
