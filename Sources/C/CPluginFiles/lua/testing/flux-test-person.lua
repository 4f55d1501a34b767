-- A person in a test, who uses the public API as a client does.
local call = require("flux.call")

local COMMAND, COMPONENT, MODAL = 2, 3, 5
local LOADING = 128

local Person = {}
Person.__index = Person

local function exchange(person, method, path, body)
  if getmetatable(person) ~= Person then error("call a person's methods with a colon, as in ada:send(...)") end
  return call("request_as", { token = person.token, method = method, path = path, body = body })
end

function Person:request(method, path, body)
  local response = exchange(self, method:upper(), path, body)
  return response.status, response.body
end

for _, method in ipairs({ "GET", "POST", "PUT", "PATCH", "DELETE" }) do
  Person[method:lower()] = function(self, path, body)
    local response = exchange(self, method, path, body)
    if response.status >= 400 then error(("%s %s: %d %s"):format(method, path, response.status, response.reason)) end
    return response.body
  end
end

function Person:send(channel_id, message)
  if type(message) == "string" then message = { content = message } end
  return Person.post(self, "/channels/" .. channel_id .. "/messages", message)
end

local function reaction(message, emoji)
  return ("/channels/%s/messages/%s/reactions/%s/@me"):format(message.channel_id, message.id, flux.url_encode(emoji))
end

function Person:react(message, emoji) self:put(reaction(message, emoji)) end

function Person:unreact(message, emoji) self:delete(reaction(message, emoji)) end

function Person:has_role(role_id)
  for _, id in ipairs(self:get("/guilds/" .. self.shared.t.guild_id .. "/members/" .. self.id).roles) do
    if id == role_id then return true end
  end
  return false
end

-- Returns the reply: a new message, a modal, or the message `source_id` as the plugin has changed it.
local function interact(person, request, source_id)
  local shared = person.shared
  person.interactions = person.interactions + 1
  request.nonce, request.application_id = tostring(person.interactions), shared.t.bot_id
  call("events", { token = person.token })
  person:post("/interactions", request)
  -- A message can overtake the event that tells the interaction's id.
  local own, replies, changed = {}, {}, nil
  local reply = shared.poll(function()
    for _, event in ipairs(call("events", { token = person.token })) do
      local data = event.data
      if event.name:find("^INTERACTION_") and data.nonce == request.nonce then
        own[event.name] = data
      elseif event.name == "MESSAGE_UPDATE" and data.id == source_id then
        changed = data
      elseif data.interaction_metadata and (data.flags or 0) & LOADING == 0 then
        replies[data.interaction_metadata.id] = replies[data.interaction_metadata.id] or data
      end
    end
    if own.INTERACTION_FAILURE then error("the plugin did not respond") end
    return own.INTERACTION_SUCCESS and (own.INTERACTION_MODAL_CREATE or replies[own.INTERACTION_SUCCESS.id] or changed)
  end)
  if not own.INTERACTION_SUCCESS then error("the plugin did not respond") end
  if own.INTERACTION_MODAL_CREATE then reply.source_id = source_id end
  if reply then shared.seen[reply.id] = true end
  return reply
end

local function command_data(command, subcommands, values)
  if command.type ~= 1 then return { id = command.id, target_id = values.target_id } end
  local data = { id = command.id, options = {} }
  local options = data.options
  for name in subcommands:gmatch("%S+") do
    options[1] = { name = name, options = {} }
    options = options[1].options
  end
  for name, value in pairs(values) do options[#options + 1] = { name = name, value = value } end
  return data
end

function Person:command(channel_id, name, values)
  local index = self:get("/guilds/" .. self.shared.t.guild_id .. "/application-command-index")
  local first, subcommands = name:match("^/?(%S*)(.*)")
  for _, command in ipairs(index.application_commands) do
    if command.name == (command.type == 1 and first or name) then
      local data = command_data(command, subcommands, values or {})
      return interact(self, { type = COMMAND, channel_id = channel_id, data = data })
    end
  end
  error("there is no command " .. name .. "; declare it in plugin.yaml, and call t.enable() first")
end

function Person:click(message, custom_id, values)
  local request = { type = COMPONENT, channel_id = message.channel_id, message_id = message.id }
  request.data = { custom_id = custom_id, values = values }
  return interact(self, request, message.id)
end

function Person:submit(modal, values)
  local data = { id = modal.id, components = {} }
  for custom_id, value in pairs(values) do
    table.insert(data.components, { custom_id = custom_id, [type(value) == "table" and "values" or "value"] = value })
  end
  return interact(self, { type = MODAL, channel_id = modal.channel_id, data = data }, modal.source_id)
end

return function(shared, account, name)
  local person = setmetatable({ id = account.user.id, token = account.token, shared = shared, interactions = 0 }, Person)
  person:patch("/users/@me", { global_name = name })
  return person
end
