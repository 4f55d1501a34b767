local ROW, BUTTON, GREY = 1, 2, 2

local function emoji(text)
  local name, id = text:match("^(.+):(%d+)$")
  return { name = name or text, id = id }
end

local function buttons(menu, number, roles)
  local names, rows = {}, {}
  for _, role in ipairs(roles) do names[role.id] = role.name end
  for _, choice in ipairs(menu.roles) do
    local name = names[choice.role] -- A deleted role has none,
    names[choice.role] = nil -- and a role that is listed twice gets one button.
    if name then
      if #rows == 0 or #rows[#rows].components == 5 then table.insert(rows, { type = ROW, components = {} }) end
      table.insert(rows[#rows].components, {
        type = BUTTON,
        style = GREY,
        custom_id = "role:" .. number .. ":" .. choice.role,
        label = choice.label or name:sub(1, (utf8.offset(name, 81) or 0) - 1),
        emoji = choice.emoji and emoji(choice.emoji),
      })
    end
  end
  return rows
end

-- Edits the message whose path is stored under the key, or posts one if that is gone.
local function show(key, channel_id, message)
  local path = flux.storage:get(key)
  if path and flux.request("PATCH", path, message) == 200 then return end
  flux.storage:set(key, "/channels/" .. channel_id .. "/messages/" .. flux.send(channel_id, message).id)
end

flux.on("CONFIGURE", function()
  local roles = flux.get("/guilds/" .. flux.guild_id .. "/roles")
  local counts, shown = {}, {}
  for number, menu in ipairs(flux.settings.menus) do
    counts[menu.channel] = (counts[menu.channel] or 0) + 1
    local key = "menu:" .. menu.channel .. ":" .. counts[menu.channel]
    shown[key] = true
    local message = { content = menu.message, components = buttons(menu, number, roles) }
    local ok, problem = pcall(show, key, menu.channel, message)
    if not ok then flux.report("Could not post menu " .. number .. ": " .. problem) end
  end
  for _, entry in ipairs(flux.storage:list("menu:")) do
    if not shown[entry.key] then
      flux.request("DELETE", entry.value)
      flux.storage:set(entry.key, nil)
    end
  end
end)

local function offers(menu, role_id)
  for _, choice in ipairs(menu.roles) do
    if choice.role == role_id then return true end
  end
end

local function toggle(menu, member, role_id)
  local user_id = member.user.id
  for _, held in ipairs(member.roles) do
    if held == role_id then
      flux.remove_role(user_id, role_id)
      return "You no longer have <@&" .. role_id .. ">."
    end
  end
  flux.add_role(user_id, role_id)
  if menu.single then
    -- `member` is from the moment of the click, so it may lack the role of the click before.
    for _, held in ipairs(flux.get("/guilds/" .. flux.guild_id .. "/members/" .. user_id).roles) do
      if held ~= role_id and offers(menu, held) then flux.remove_role(user_id, held) end
    end
  end
  return "You now have <@&" .. role_id .. ">."
end

-- All members share the bot's rate limit, so one must not use it up. Replies do not count against it.
local clicks, counted_since = {}, 0

local function is_too_fast(user_id)
  if flux.now() - counted_since >= 10 then clicks, counted_since = {}, flux.now() end
  clicks[user_id] = (clicks[user_id] or 0) + 1
  return clicks[user_id] > 10
end

flux.component("role", function(interaction, argument)
  if is_too_fast(interaction.member.user.id) then
    return flux.reply(interaction, { content = "You are clicking too fast. Wait a few seconds.", ephemeral = true })
  end
  local number, role_id = argument:match("(%d+):(%d+)")
  local menu = flux.settings.menus[tonumber(number)]
  -- The settings decide, because an old message may still show a role that is no longer offered there.
  if not (menu and menu.channel == interaction.channel_id and offers(menu, role_id)) then
    return flux.reply(interaction, { content = "This menu is out of date.", ephemeral = true })
  end
  local ok, result = pcall(toggle, menu, interaction.member, role_id)
  if not ok then
    flux.report("Could not change a role of menu " .. number .. ": " .. result)
    result = "I cannot change that role. Please tell a moderator."
  end
  flux.reply(interaction, { content = result, ephemeral = true })
end)
