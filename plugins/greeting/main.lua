local announce = require("announce")

-- Giving roles is slow. So in a burst of joins they wait, and the newest member is served first:
-- somebody who comes after a raid does not queue behind it.
local BURST_JOINS <const>, BURST_GAP <const>, BATCH <const> = 3, 10, 3

local function person_of(user)
  return { id = user.id, name = user.global_name or user.username }
end

-- Reports an error and goes on, so that one deleted role does not stop the rest.
local function give_roles(user_id)
  for _, role_id in ipairs(flux.settings.roles) do
    local ok, problem = pcall(flux.add_role, user_id, role_id)
    if not ok and problem:find("Unknown Member") then return end
    if not ok then flux.report("Could not give a new member a role: " .. problem) end
  end
end

local function send_direct_message(user_id)
  if (flux.settings.direct_message or "") == "" or flux.is_locked_down() then return end
  -- Closed DMs are the member's choice, and no error.
  local status, dm = flux.request("POST", "/users/@me/channels", { recipient_id = user_id })
  if status ~= 200 then return end
  local content = announce.fill(flux.settings.direct_message, { person_of(dm.recipients[1]) })
  pcall(flux.send, dm.id, { content = content, allowed_mentions = { users = { user_id } } })
end

flux.on("GUILD_MEMBER_ADD", function(member)
  local user, now, last = member.user, flux.now(), flux.storage:get("last join")
  if user.bot then return end
  local place = last and now - last.time < BURST_GAP and last.place + 1 or 1
  local waits = place > BURST_JOINS and (#flux.settings.roles > 0 or flux.settings.direct_message)
  -- Roles come first: after a crash, a join is handled again unless something was already stored or posted.
  if waits then
    flux.member_storage(user.id):set("waiting", now + place / 1e6)
    if not flux.storage:get("serving") then flux.after(0, "serve") end
    flux.storage:set("serving", true)
  else
    give_roles(user.id)
  end
  flux.storage:set("last join", { time = now, place = place })
  announce.add("message", person_of(user))
  if not waits then send_direct_message(user.id) end
end)

flux.timer("serve", function()
  local newest = flux.top("waiting", BATCH)
  for _, row in ipairs(newest) do give_roles(row.user_id) end
  for _, row in ipairs(newest) do flux.member_storage(row.user_id):set("waiting", nil) end
  if #newest == BATCH then flux.after(0, "serve") else flux.storage:set("serving", nil) end
  for _, row in ipairs(newest) do send_direct_message(row.user_id) end
end)

flux.on("GUILD_MEMBER_REMOVE", function(event)
  local own = flux.member_storage(event.user.id)
  local was_welcomed = own:get("welcomed")
  own:set("welcomed", nil)
  own:set("waiting", nil)
  announce.cancel("message", event.user.id)
  if was_welcomed and (flux.settings.goodbye or "") ~= "" then announce.add("goodbye", person_of(event.user)) end
end)
