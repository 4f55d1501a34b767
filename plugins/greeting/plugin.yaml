api: 1
id: greeting
name: Greeting
version: 1.1.0
description: Welcomes new members and gives them roles. If the community has rules, it waits until they accept them.
permissions: [VIEW_CHANNEL, SEND_MESSAGES, MANAGE_ROLES]
events: [GUILD_MEMBER_ADD, GUILD_MEMBER_REMOVE]
settings:
  - key: channel
    type: channel
    label: Welcome channel
    required: true
  - key: message
    type: text
    label: Welcome message
    help: "{user} mentions the member, {name} is their name, {community} is the community's name, and {count} is its number of members. Leave it empty to post nothing."
    default: "Welcome to {community}, {user}!"
    multiline: true
    max_length: 1500
  - key: roles
    type: list
    of: role
    purpose: offered
    label: Roles for new members
    help: These roles give no rank, and do not skip the wait of the verification level.
    max_items: 10
  - key: direct_message
    type: text
    label: Direct message
    help: Sent to new members who allow direct messages.
    multiline: true
    max_length: 1500
  - key: goodbye
    type: text
    label: Goodbye message
    help: "Posted when a member leaves, for example: {name} has left."
    max_length: 1500
