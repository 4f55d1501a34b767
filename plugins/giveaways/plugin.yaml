api: 1
id: giveaways
name: Giveaways
version: 1.0.0
description: Runs giveaways that members enter with a button, and draws the winners.
permissions: [VIEW_CHANNEL, SEND_MESSAGES, SEND_MESSAGES_IN_THREADS, EMBED_LINKS]
commands:
  - name: giveaway
    description: Runs a giveaway
    default_member_permissions: MANAGE_GUILD
    options:
      - name: start
        type: SUB_COMMAND
        description: Starts a giveaway in this channel
        options:
          - {name: prize, type: STRING, description: What can be won, required: true, max_length: 120}
          - {name: duration, type: STRING, description: "For example: 30m, 12h or 1w 2d", required: true, max_length: 30}
          - {name: winners, type: INTEGER, description: How many win (1 by default), min_value: 1, max_value: 20}
      - name: end
        type: SUB_COMMAND
        description: Draws the winners now
        options:
          - {name: message, type: STRING, description: The link or ID of the giveaway's message, required: true, max_length: 200}
      - name: reroll
        type: SUB_COMMAND
        description: Draws one more winner
        options:
          - {name: message, type: STRING, description: The link or ID of the giveaway's message, required: true, max_length: 200}
