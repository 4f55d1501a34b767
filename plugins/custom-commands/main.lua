local DEFAULT, REPLY = 0, 19 -- Messages of other types are the system's.

-- Puts one space around each word and punctuation mark, so that a plain search finds whole words.
local function words(text)
  return " " .. table.concat(flux.words(flux.fold(text)), " ") .. " "
end

local matches = {
  start = function(text, trigger) return text:sub(1, #trigger) == trigger end,
  exact = function(text, trigger) return text == trigger end,
  words = function(text, trigger) return text:find(trigger, 1, true) end,
  anywhere = function(text, trigger) return text:find(trigger:sub(2, -2), 1, true) end,
}

-- Variables may be reset between events. That does no harm to a cache or a short cooldown.
local triggers, answered_at = {}, {}

local function respond(message, command)
  local key = message.channel_id .. command.trigger
  if flux.now() - (answered_at[key] or 0) < flux.settings.cooldown then return end
  answered_at[key] = flux.now()
  local author = message.author
  local name = message.member and message.member.nick or author.global_name or author.username
  local content = flux.format(command.response, { user = flux.mention(author.id), name = name })
  local response = { content = content, allowed_mentions = { users = { author.id } } }
  -- A member writes their own name, so their ban has to delete it.
  if message.member and command.response:find("{name}", 1, true) then
    response.on_behalf_of, response.member_text = author.id, name
  end
  -- Otherwise, commands in a channel where the bot may not write would get the plugin paused.
  local ok, problem = pcall(flux.send, message.channel_id, response)
  if not ok then flux.report("Could not answer " .. command.trigger .. ": " .. problem) end
end

flux.on("MESSAGE_CREATE", function(message)
  if message.author.bot or (message.type ~= DEFAULT and message.type ~= REPLY) then return end
  local text = words(message.content)
  for _, command in ipairs(flux.settings.commands) do
    local trigger = triggers[command.trigger] or words(command.trigger)
    triggers[command.trigger] = trigger
    if trigger ~= "  " and matches[command.match](text, trigger) then return respond(message, command) end
  end
end)
