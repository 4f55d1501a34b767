local MONTH = 30 * 24 * 60 * 60

-- Reports an error and goes on, so that one deleted role or channel does not stop the rest.
local function try(what, action, ...)
  local ok, problem = pcall(action, ...)
  if not ok then flux.report("Could not " .. what .. ": " .. problem) end
end

local function post(channel_id, template, user)
  if (template or "") == "" then return end
  local guild = flux.get("/guilds/" .. flux.guild_id .. "?with_counts=true")
  local content = flux.format(template, {
    user = flux.mention(user.id),
    name = user.global_name or user.username,
    community = guild.name,
    count = guild.approximate_member_count,
  })
  flux.send(channel_id, { content = content, allowed_mentions = { users = { user.id } } })
end

local function is_waiting(user_id)
  return flux.member_storage(user_id):get("waiting")
end

local function stop_waiting(user_id)
  flux.member_storage(user_id):set("waiting", nil)
  flux.cancel("check", user_id)
end

local function welcome(user)
  -- Roles come first: after a crash, a join is handled again unless something was already posted.
  for _, role_id in ipairs(flux.settings.roles) do
    try("give a new member a role", flux.add_role, user.id, role_id)
  end
  if is_waiting(user.id) then stop_waiting(user.id) end
  try("post the welcome message", post, flux.settings.channel, flux.settings.message, user)
  if flux.settings.direct_message then
    -- Closed DMs are the member's choice, and no error.
    local status, dm = flux.request("POST", "/users/@me/channels", { recipient_id = user.id })
    if status == 200 then pcall(post, dm.id, flux.settings.direct_message, user) end
  end
end

-- A member's update is missed while the server restarts, so a timer also checks, less and less often.
local function check_later(user_id, seconds)
  local timer = { key = user_id, user_id = user_id, data = { user_id = user_id, seconds = seconds } }
  try("schedule a check of a new member", flux.after, seconds, "check", timer)
end

flux.on("GUILD_MEMBER_ADD", function(member)
  if member.user.bot then return end
  if not member.pending then return welcome(member.user) end
  flux.member_storage(member.user.id):set("waiting", true)
  check_later(member.user.id, 60)
end)

flux.on("GUILD_MEMBER_UPDATE", function(member)
  if not member.pending and is_waiting(member.user.id) then welcome(member.user) end
end)

flux.timer("check", function(data)
  if not is_waiting(data.user_id) then return end
  local status, member = flux.request("GET", "/guilds/" .. flux.guild_id .. "/members/" .. data.user_id)
  if status == 404 then
    stop_waiting(data.user_id)
  elseif status == 200 and not member.pending then
    welcome(member.user)
  elseif data.seconds * 2 < MONTH then
    check_later(data.user_id, data.seconds * 2)
  end
end)

flux.on("GUILD_MEMBER_REMOVE", function(event)
  if event.user.bot then return end
  if is_waiting(event.user.id) then return stop_waiting(event.user.id) end
  try("post the goodbye message", post, flux.settings.channel, flux.settings.goodbye, event.user)
end)
