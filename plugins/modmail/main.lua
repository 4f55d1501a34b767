local copies = require("copies")

local PRIVATE_THREAD, WEEK_IN_MINUTES, MANAGE_THREADS = 12, 7 * 24 * 60, 1 << 34
local MAX_STAFF, CATCH_UP = 50, 40
-- Tells the member's words from the bot's own. A name would outlast their account.
local LABEL = "From the member"
local HELP = "What you write here is sent to them without your name, and gets a ✅. Begin a note for the staff with `//`. "
  .. "End the conversation with `/modmail close` or `/modmail block`."

-- The direct message channel of an open conversation's thread, or nil.
local function conversation(thread_id) return flux.storage:get("thread:" .. thread_id) end

-- The same, but it notices that moderators have ended the conversation by locking or deleting its thread.
local function still_open(thread_id)
  local channel_id = thread_id and conversation(thread_id)
  if not channel_id then return nil end
  local status, thread = flux.request("GET", "/channels/" .. thread_id)
  if status == 200 and not thread.thread_metadata.locked then return channel_id end
  if status == 200 or status == 404 then flux.storage:set("thread:" .. thread_id, nil) end
end

-- It may fail, because a member can block the bot.
local function notify(channel_id, text)
  flux.request("POST", "/channels/" .. channel_id .. "/messages", { content = text })
end

-- From members

local function staff()
  local guild = "/guilds/" .. flux.guild_id
  if flux.settings.staff_role then
    local status, ids = flux.request("GET", guild .. "/roles/" .. flux.settings.staff_role .. "/member-ids")
    if status == 200 and #ids > 0 then return table.move(ids, 1, MAX_STAFF, 1, {}) end
  end
  return { flux.get(guild).owner_id }
end

local function open(message)
  local number, ids = (flux.storage:get("count") or 0) + 1, staff()
  flux.storage:set("count", number)
  local thread = flux.post("/channels/" .. flux.settings.channel .. "/threads", {
    name = ("modmail-%04d"):format(number), type = PRIVATE_THREAD, invitable = false, auto_archive_duration = WEEK_IN_MINUTES,
  })
  flux.storage:set("thread:" .. thread.id, message.channel_id)
  -- Raiders whom a lockdown has silenced must not notify the staff this way.
  local is_quiet = flux.is_locked_down() and not flux.may_post(message.author.id, flux.settings.channel)
  flux.send(thread.id, {
    content = ("<@%s> wrote to the staff. %s\n-# <@%s>"):format(message.author.id, HELP, table.concat(ids, "> <@")),
    allowed_mentions = { users = is_quiet and {} or ids },
  })
  flux.member_storage(message.author.id):set("thread", thread.id)
  return thread.id
end

local function is_refused(message)
  if not flux.member_storage(message.author.id):get("blocked") then return false end
  notify(message.channel_id, "The staff have blocked you from Modmail, so this was not delivered.")
  return true
end

-- If one of these handlers fails, Flux tells the member.
flux.on("DIRECT_MESSAGE_CREATE", function(message)
  local copy = copies.find(message)
  if copy and copy.id or is_refused(message) then return end
  local thread_id = flux.member_storage(message.author.id):get("thread")
  local is_new = not still_open(thread_id)
  assert(copies.send(message, is_new and open(message) or thread_id, LABEL))
  if is_new and (flux.settings.confirmation or "") ~= "" then notify(message.channel_id, flux.settings.confirmation) end
end)

flux.on("DIRECT_MESSAGE_UPDATE", function(message)
  -- The copy must not keep the text that they have taken back.
  if is_refused(message) then copies.delete(message) else assert(copies.edit(message, LABEL)) end
end)

flux.on("DIRECT_MESSAGE_DELETE", copies.delete)

-- From the staff

local function answer(message, channel_id)
  if message.author.bot or message.type ~= 0 and message.type ~= 19 then return end
  if message.content:find("^%s*//") then return copies.delete(message) end
  local is_done, reason = true, nil
  if copies.find(message) then
    is_done, reason = copies.edit(message)
  elseif channel_id then
    is_done, reason = copies.send(message, channel_id)
  end
  if not is_done then notify(message.channel_id, "That did not reach the member: " .. reason) end
end

flux.on("MESSAGE_CREATE", function(message)
  local channel_id = still_open(message.channel_id)
  if channel_id then answer(message, channel_id) end
end)
flux.on("MESSAGE_UPDATE", function(message) answer(message, still_open(message.channel_id)) end)
flux.on("MESSAGE_DELETE", copies.delete)
flux.on("MESSAGE_DELETE_BULK", function(event)
  for _, id in ipairs(event.ids) do copies.delete({ channel_id = event.channel_id, id = id }) end
end)

-- A guild's events are missed while no node runs the plugin, so it then compares each thread with its copies.
flux.on("READY", function()
  for _, thread in ipairs(flux.get("/guilds/" .. flux.guild_id .. "/threads/active").threads) do
    if thread.owner_id == flux.bot_id then flux.after(0, "catch_up", { key = thread.id, data = thread.id }) end
  end
end)

flux.timer("catch_up", function(thread_id)
  local status, page = flux.request("GET", "/channels/" .. thread_id .. "/messages?limit=" .. CATCH_UP)
  if status ~= 200 then return end
  local exists, channel_id = {}, still_open(thread_id)
  for index = #page, 1, -1 do
    exists[page[index].id] = true
    answer(page[index], channel_id)
  end
  for _, id in ipairs(copies.ids(thread_id, page[CATCH_UP] and page[CATCH_UP].id)) do
    if not exists[id] then copies.delete({ channel_id = thread_id, id = id }) end
  end
end)

-- Commands

local function tell(interaction, text) flux.reply(interaction, { content = text, ephemeral = true }) end

local function is_staff(member)
  for _, role in ipairs(member.roles) do
    if role == flux.settings.staff_role then return true end
  end
  return tonumber(member.permissions) & MANAGE_THREADS ~= 0
end

local function close(interaction, blocks)
  local thread_id, channel_id = interaction.channel_id, conversation(interaction.channel_id)
  if not is_staff(interaction.member) then return tell(interaction, "Only the staff can do that.") end
  if not channel_id then return tell(interaction, "This is not an open conversation.") end
  if blocks then flux.member_storage(flux.get("/channels/" .. channel_id).recipients[1].id):set("blocked", true) end
  flux.storage:set("thread:" .. thread_id, nil)
  -- The reply comes first, because a message would unarchive the thread.
  local done = blocks and " closed this conversation and blocked the member." or " closed this conversation."
  flux.reply(interaction, flux.mention(interaction.member.user.id) .. done)
  flux.patch("/channels/" .. thread_id, { archived = true, locked = true })
  notify(channel_id, "The staff have closed this conversation." .. (blocks and "" or " Write again to start a new one."))
end

flux.command("modmail close", function(interaction) close(interaction, false) end)
flux.command("modmail block", function(interaction) close(interaction, true) end)
flux.command("modmail unblock", function(interaction, options)
  if not is_staff(interaction.member) then return tell(interaction, "Only the staff can do that.") end
  flux.member_storage(options.member):set("blocked", nil)
  tell(interaction, flux.mention(options.member) .. " can write to Modmail.")
end)
