api: 1
id: "$ID"
name: "$NAME"
version: 0.1.0
description: Answers /hello and !ping.

# What the plugin may do, and the events that it gets, by Discord's names.
permissions: [VIEW_CHANNEL, SEND_MESSAGES]
events: [MESSAGE_CREATE]

commands:
  - name: hello
    description: Say hello

# A guild's owner gets a form with these fields. main.lua reads them from flux.settings.
settings:
  - key: greeting
    type: text
    label: Greeting
    default: "Hello, {user}! This is greeting number {count}."
    required: true
