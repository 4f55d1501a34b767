local log = require("log")

local MODERATE_MEMBERS = 1 << 40
local IN_PROMPT = 1 -- Anybody can get a role with this flag, so it gives no rank.
local MAX_WARNINGS = 100 -- One page of storage.

local function tell(interaction, text)
  flux.reply(interaction, { content = text, ephemeral = true })
end

local function rank(guild, user_id, member)
  if user_id == guild.owner_id then return math.huge end
  local positions, highest = {}, 0
  for _, role in ipairs(guild.roles) do positions[role.id] = role.flags & IN_PROMPT == 0 and role.position end
  for _, id in ipairs(member and member.roles or {}) do highest = math.max(highest, positions[id] or 0) end
  return highest
end

-- Adds a command that, like a kick, works only on somebody below the moderator. Its handler returns the reply.
local function moderate(name, handler)
  flux.command(name, function(interaction, options)
    local guild, moderator = flux.get("/guilds/" .. flux.guild_id), interaction.member
    local member = (interaction.data.resolved.members or {})[options.member]
    if rank(guild, moderator.user.id, moderator) <= rank(guild, options.member, member) then
      return tell(interaction, "You can do that only to members whose highest role is below yours.")
    end
    tell(interaction, handler(interaction, options, member, guild))
  end)
end

local function notify(user_id, text)
  flux.send(flux.post("/users/@me/channels", { recipient_id = user_id }).id, text)
end

local function time_out(user_id, member, moderator)
  -- A community can also allow /warn to helpers who may time out nobody.
  if tonumber(moderator.permissions) & MODERATE_MEMBERS == 0 then return "A timeout is due, and needs a moderator." end
  local ends = math.floor(flux.now()) + flux.settings.timeout_minutes * 60
  local current = member.communication_disabled_until
  if current and flux.time(current) > ends then return "They already have a longer timeout." end
  local path = "/guilds/" .. flux.guild_id .. "/members/" .. user_id
  if flux.request("PATCH", path, { communication_disabled_until = flux.timestamp(ends) }, "Too many warnings") ~= 200 then
    return "I could not time them out. My role must be above theirs, and they must not be an administrator."
  end
  return "They are timed out until <t:" .. ends .. ">."
end

moderate("warn", function(interaction, options, member, guild)
  if not member then return "They are not a member of this community." end
  local storage, moderator = flux.member_storage(options.member), interaction.member
  local count = #storage:list("warning:") + 1
  if count > MAX_WARNINGS then return "They have too many warnings. Remove one with /unwarn first." end
  local reason = options.reason:gsub("%s+", " ")
  local key = ("warning:%020d"):format(interaction.id) -- Ids grow, and the zeros keep the keys in that order.
  storage:set(key, { reason = reason, by = moderator.user.id, at = math.floor(flux.now()) })

  local values = {
    moderator = flux.mention(moderator.user.id),
    member = flux.mention(options.member),
    community = guild.name,
    reason = reason,
    count = count,
  }
  local text = flux.format("{moderator} warned {member} ({count} in all). Reason: {reason}", values)
  if count >= (flux.settings.timeout_after or math.huge) then
    text = text .. "\n" .. time_out(options.member, member, moderator)
  end
  local notice = flux.format("You were warned in {community}. Reason: {reason}", values)
  if flux.settings.notify and not pcall(notify, options.member, notice) then
    text = text .. "\nI could not send them a direct message."
  end
  log(text)
  return text
end)

moderate("unwarn", function(interaction, options)
  local storage = flux.member_storage(options.member)
  local entry = storage:list("warning:")[options.number]
  if not entry then return "They have no warning with that number." end
  storage:set(entry.key, nil)
  local text = flux.format("{moderator} removed a warning of {member}: {reason}", {
    moderator = flux.mention(interaction.member.user.id),
    member = flux.mention(options.member),
    reason = entry.value.reason,
  })
  log(text)
  return text
end)

moderate("tempban", require("bans"))

flux.command("warnings", function(interaction, options)
  local entries = flux.member_storage(options.member):list("warning:")
  local text = ("<@%s> has %d %s."):format(options.member, #entries, #entries == 1 and "warning" or "warnings")
  for index = #entries, 1, -1 do
    local warning = entries[index].value
    local line = ("\n**#%d** <t:%d:d> by <@%s>: %s"):format(index, warning.at, warning.by, flux.escape(warning.reason))
    if #text + #line > 1950 then return tell(interaction, text .. "\n… and " .. index .. " older.") end
    text = text .. line
  end
  tell(interaction, text)
end)
