-- Storage has only ids and counts:
--   copy:MESSAGE                 what is known about a message's copy
--   in:BOARD:SOURCE:MESSAGE      finds the copies from one channel and its threads
--   routes                       each "BOARD:SOURCE" that has copies
-- Nothing here handles a deletion: with `copy_of`, the server deletes a copy with its original.
local compare_readers = require("readers")
local PUBLIC_THREADS <const>, PRIVATE_THREAD <const> = { [10] = true, [11] = true }, 12

local function messages(channel_id) return "/channels/" .. channel_id .. "/messages" end

local function link(copy)
  return table.concat({ flux.server_url, "channels", flux.guild_id, copy.channel_id, copy.id }, "/")
end

local function store(copy, value)
  flux.storage:set("copy:" .. copy.id, value)
  flux.storage:set(("in:%s:%s:%s"):format(copy.board, copy.source, copy.id), value and copy.id)
end

-- A crash can lose the id of a post that was just sent.
local function post_of(copy)
  if copy.post then return copy.post end
  local status, posts = flux.request("GET", messages(copy.board) .. "?limit=100")
  for _, post in ipairs(status == 200 and posts or {}) do
    if post.author.id == flux.bot_id and post.content:find("/" .. copy.id .. ">$") then return post.id end
  end
end

local function remove(copy)
  local post = post_of(copy)
  local status = post and flux.request("DELETE", messages(copy.board) .. "/" .. post) or 404
  if status == 204 or status == 404 then store(copy, nil) return true end
  flux.report("Could not delete a copy in the channel " .. copy.board .. " (status " .. status .. ").")
end

local function is_star(emoji)
  return (emoji.id and emoji.name .. ":" .. emoji.id or emoji.name) == flux.settings.emoji
end

local function stars_of(message)
  for _, reaction in ipairs(message.reactions or {}) do
    if is_star(reaction.emoji) then return reaction.count end
  end
  return 0
end

local function headline(copy)
  local emoji = flux.settings.emoji
  -- Without the brackets, the link's preview would show the message a second time.
  return ("%s **%d** <%s>"):format(emoji:find(":") and "<:" .. emoji .. ">" or emoji, copy.stars, link(copy))
end

local function whole_post(copy, message)
  local name, file = message.author.global_name or message.author.username, message.attachments[1]
  local is_picture = file and (file.content_type or ""):find("^image/") and not file.filename:find("^SPOILER_")
  return {
    content = headline(copy),
    embeds = { {
      author = { name = name },
      description = message.content ~= "" and message.content or nil,
      image = is_picture and { url = file.url } or nil,
      timestamp = message.timestamp,
    } },
    copy_of = { channel_id = copy.channel_id, id = copy.id },
    on_behalf_of = not message.author.bot and not message.webhook_id and message.author.id or nil,
    member_text = name .. "\n" .. message.content,
  }
end

local function new_copy(message)
  local board, channel = flux.settings.channel, flux.get("/channels/" .. message.channel_id)
  local source = PUBLIC_THREADS[channel.type] and channel.parent_id or channel.id
  if channel.type == PRIVATE_THREAD or source == board then return end
  return { id = message.id, channel_id = channel.id, source = source, board = board }
end

-- Brings the copy of a message up to date: posts, edits or deletes it.
local function refresh(channel_id, message_id)
  local copy = flux.storage:get("copy:" .. message_id)
  local status, message = flux.request("GET", messages(channel_id) .. "/" .. message_id)
  if status >= 429 then return flux.report("Could not read a message (status " .. status .. ").") end
  local stars = status == 200 and stars_of(message) or 0
  -- A copy that a moderator has deleted does not come back.
  if copy and copy.is_deleted and status == 200 then return end
  if stars < flux.settings.stars then return copy and remove(copy) end
  local version = (message.edited_timestamp or "") .. #message.attachments
  if copy and copy.post and copy.stars == stars and copy.version == version then return end
  local post = copy and post_of(copy)
  local is_new_text = not post or not copy.post or copy.version ~= version
  copy = copy or new_copy(message)
  if not copy then return end
  if is_new_text and not compare_readers()(copy.board, copy.source) then return post and remove(copy) end
  if not post then
    local routes = flux.storage:get("routes") or {}
    routes[copy.board .. ":" .. copy.source] = true
    flux.storage:set("routes", routes)
    store(copy, copy)
  end
  copy.stars, copy.version = stars, version
  local body = is_new_text and whole_post(copy, message) or { content = headline(copy) }
  local path = messages(copy.board) .. (post and "/" .. post or "")
  local sent, answer = flux.request(post and "PATCH" or "POST", path, body)
  if sent == 200 or post and sent == 404 then
    copy.post, copy.is_deleted = post or answer.id, sent == 404
    return store(copy, copy)
  end
  -- The author may be timed out, or AutoMod may block the text. An outdated text must not stay.
  flux.report("Could not copy a message: " .. (answer and answer.message or sent))
  if is_new_text then remove(copy) end
end

local function on_reaction(event)
  if not event.emoji or is_star(event.emoji) then refresh(event.channel_id, event.message_id) end
end

for _, name in ipairs({ "ADD", "REMOVE", "REMOVE_ALL", "REMOVE_EMOJI" }) do
  flux.on("MESSAGE_REACTION_" .. name, on_reaction)
end

flux.on("MESSAGE_UPDATE", function(message)
  if flux.storage:get("copy:" .. message.id) then refresh(message.channel_id, message.id) end
end)

-- Deletes the copies from channels that have become more private than their board.
flux.timer("readers", function()
  local routes = flux.storage:get("routes") or {}
  local may_show = next(routes) and compare_readers()
  for route in pairs(routes) do
    if not may_show(route:match("(%d+):(%d+)")) then
      local rows, removed = flux.storage:list("in:" .. route .. ":"), false
      for index = 1, math.min(#rows, 20) do
        removed = remove(flux.storage:get("copy:" .. rows[index].value))
        if not removed then break end
      end
      if removed then return flux.after(0, "readers", { key = "soon" }) end
      if #rows == 0 then
        routes[route] = nil
        flux.storage:set("routes", routes)
      end
    end
  end
end)

-- Edits are missed while no node runs the plugin, so it looks at ten copies a minute in turn.
flux.timer("edits", function()
  local rows = flux.storage:list("copy:", flux.storage:get("cursor"))
  flux.storage:set("cursor", rows[11] and rows[10].key)
  for index = 1, math.min(#rows, 10) do refresh(rows[index].value.channel_id, rows[index].value.id) end
end)

-- The second also comes when the bot loses sight of a channel.
for _, name in ipairs({ "CHANNEL_UPDATE", "CHANNEL_DELETE" }) do
  flux.on(name, function() flux.after(0, "readers", { key = "soon" }) end)
end

flux.on("CONFIGURE", function()
  flux.after(0, "readers", { key = "soon" })
  flux.every(60, "readers")
  flux.every(60, "edits")
end)
