flux.command("hello", function(interaction)
  local user = interaction.member.user
  local count = (flux.storage:get("count") or 0) + 1
  flux.storage:set("count", count)
  print("greeting number", count)
  flux.reply(interaction, flux.format(flux.settings.greeting, { user = flux.mention(user.id), count = count }))
end)

flux.on("MESSAGE_CREATE", function(message)
  if message.content == "!ping" then
    flux.send(message.channel_id, "Pong!")
  end
end)
