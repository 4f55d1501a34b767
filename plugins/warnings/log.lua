-- The moderation log. It names no channel and quotes no message, because its readers may not be allowed to see them.
local MEMBER_UPDATE = 24
local ACTIONS = { -- by the audit log's action_type
  [20] = "{moderator} kicked {member}. {reason}",
  [21] = "{moderator} pruned inactive members. {reason}",
  [22] = "{moderator} banned {member}. {reason}",
  [23] = "{moderator} unbanned {member}. {reason}",
  [72] = "{moderator} deleted a message by {member}.",
  [73] = "{moderator} deleted several messages.",
  [145] = "AutoMod timed out {member}.",
}

local function post(text)
  if not flux.settings.channel then return end
  local ok, problem = pcall(flux.send, flux.settings.channel, text)
  if not ok then flux.report("Could not write to the moderation log: " .. problem) end
end

local function template_for(entry)
  if entry.action_type ~= MEMBER_UPDATE then return ACTIONS[entry.action_type] end
  for _, change in ipairs(entry.changes or {}) do
    if change.key == "communication_disabled_until" then
      if not change.new_value then return "{moderator} removed the timeout of {member}. {reason}" end
      return "{moderator} timed out {member} until <t:" .. math.floor(flux.time(change.new_value)) .. ">. {reason}"
    end
  end
end

-- A moderator's quick actions share a message. Otherwise, banning a raid would use up the rate limit for minutes.
local function flush(user_id)
  local storage = flux.member_storage(user_id)
  local unsent = storage:get("unsent")
  storage:set("unsent", nil)
  if unsent then post(unsent) end
end

local function add(user_id, line)
  local storage = flux.member_storage(user_id)
  if #(storage:get("unsent") or "") + #line >= 2000 then flush(user_id) end
  local unsent = storage:get("unsent")
  storage:set("unsent", unsent and unsent .. "\n" .. line or line)
  flux.after(1, "flush", { key = user_id, user_id = user_id, data = user_id })
end

flux.timer("flush", flush)

flux.on("GUILD_AUDIT_LOG_ENTRY_CREATE", function(entry)
  local template = flux.settings.channel and template_for(entry)
  if not template then return end
  local line = flux.format(template, {
    moderator = entry.user_id and flux.mention(entry.user_id) or "The server",
    member = entry.target_id and flux.mention(entry.target_id),
    reason = entry.reason and "Reason: " .. entry.reason:gsub("%s+", " ") or "",
  })
  add(entry.user_id or flux.bot_id, line)
end)

return post
