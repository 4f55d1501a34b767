local DEFAULT, REPLY = 0, 19 -- Messages of other types are the system's.
local COOLDOWN = 60

-- Returns the level, the XP earned within it, and the XP that it takes to finish it.
local function level_of(xp)
  local level, needed = 0, 100
  while xp >= needed do
    level, xp = level + 1, xp - needed
    needed = 5 * level * level + 50 * level + 100
  end
  return level, xp, needed
end

local function contains(list, wanted)
  for _, item in ipairs(list) do
    if item == wanted then return true end
  end
end

-- Variables hold the cooldowns, so a message during one costs no call. Dropping the older table forgets quiet members.
local recent, older, dropped_at, loaded_at = {}, {}, 0, flux.now()

local function start_cooldown(user_id, storage)
  local now = flux.now()
  if now - dropped_at >= COOLDOWN then recent, older, dropped_at = {}, recent, now end
  -- Variables can be reset between events. For a minute after that, storage may know more.
  recent[user_id] = recent[user_id] or older[user_id] or now - loaded_at < COOLDOWN and storage:get("earned_at") or 0
  if now - recent[user_id] < COOLDOWN then return false end
  recent[user_id] = now
  storage:set("earned_at", now)
  return true
end

local function level_up(message, level)
  local settings, author = flux.settings, message.author
  for _, reward in ipairs(settings.rewards) do
    if reward.level <= level and not contains(message.member.roles, reward.role) then
      local ok, problem = pcall(flux.add_role, author.id, reward.role)
      if not ok then flux.report("Could not give the reward for level " .. reward.level .. ": " .. problem) end
    end
  end
  if settings.message == "" then return end
  local name = message.member.nick or author.global_name or author.username
  local content = flux.format(settings.message, { user = flux.mention(author.id), name = name, level = level })
  local announcement = { content = content, allowed_mentions = { users = { author.id } } }
  -- A member writes their own name, so their ban has to delete it.
  if settings.message:find("{name}", 1, true) then announcement.on_behalf_of, announcement.member_text = author.id, name end
  local ok, problem = pcall(flux.send, settings.channel or message.channel_id, announcement)
  if not ok then flux.report("Could not post a level-up message: " .. problem) end
end

flux.on("MESSAGE_CREATE", function(message)
  if message.author.bot or not message.member or (message.type ~= DEFAULT and message.type ~= REPLY) then return end
  if contains(flux.settings.ignored_channels, message.channel_id) then return end
  local storage = flux.member_storage(message.author.id)
  if not start_cooldown(message.author.id, storage) then return end
  local xp = (storage:get("xp") or 0) + flux.settings.xp
  storage:set("xp", xp)
  local level, earned = level_of(xp)
  if level > 0 and earned < flux.settings.xp then level_up(message, level) end
end)

flux.command("rank", function(interaction, options)
  local user_id = options.member or interaction.member.user.id
  local level, earned, needed = level_of(flux.member_storage(user_id):get("xp") or 0)
  local text = ("<@%s> is at **level %d**"):format(user_id, level)
  for place, entry in ipairs(flux.top("xp", 100, { skip_banned = true })) do
    if entry.user_id == user_id then text = text .. ", rank **#" .. place .. "**" end
  end
  local filled = 10 * earned // needed
  flux.reply(interaction, ("%s\n%s%s %d / %d XP"):format(text, ("▰"):rep(filled), ("▱"):rep(10 - filled), earned, needed))
end)

flux.command("leaderboard", function(interaction)
  local lines = {}
  for place, entry in ipairs(flux.top("xp", 10, { skip_banned = true })) do
    lines[place] = ("%d. <@%s>: level %d, %d XP"):format(place, entry.user_id, level_of(entry.value), entry.value)
  end
  flux.reply(interaction, #lines > 0 and table.concat(lines, "\n") or "Nobody has earned XP yet.")
end)

local function set_xp(interaction, options)
  local storage, xp = flux.member_storage(options.member), options.xp or 0
  local before = storage:get("xp") or 0
  storage:set("xp", xp > 0 and xp or nil)
  local text = ("<@%s> had %d XP, and now has %d (level %d)."):format(options.member, before, xp, (level_of(xp)))
  flux.reply(interaction, { content = text, ephemeral = true })
end

flux.command("xp set", set_xp)
flux.command("xp reset", set_xp)
