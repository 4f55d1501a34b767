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

flux.on("GUILD_MEMBER_ADD", function(member)
  local user = member.user
  if user.bot then return end
  -- Roles come first: after a crash, a join is handled again unless something was already posted.
  for _, role_id in ipairs(flux.settings.roles) do
    try("give a new member a role", flux.add_role, user.id, role_id)
  end
  try("post the welcome message", post, flux.settings.channel, flux.settings.message, user)
  if flux.settings.direct_message then
    -- Closed DMs are the member's choice, and no error.
    local status, dm = flux.request("POST", "/users/@me/channels", { recipient_id = user.id })
    if status == 200 then pcall(post, dm.id, flux.settings.direct_message, user) end
  end
end)

flux.on("GUILD_MEMBER_REMOVE", function(event)
  if event.user.bot then return end
  try("post the goodbye message", post, flux.settings.channel, flux.settings.goodbye, event.user)
end)
