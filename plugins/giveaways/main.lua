-- A giveaway is stored under the id of its message. An entry is a random number, and the highest numbers win.
-- Each step is a timer that stores its result together with the next timer, so a crash loses no step and repeats none.
local ROW, BUTTON, BLUE, GREY = 1, 2, 1, 2
local SECONDS = { s = 1, m = 60, h = 3600, d = 86400, w = 604800 }
local LONGEST, KEPT, MAX_WINNERS = 365 * SECONDS.d, SECONDS.w, 50

local function tell(interaction, text)
  flux.reply(interaction, { content = text, ephemeral = true })
end

local function schedule(seconds, step, id)
  flux.after(seconds, step, { key = id, data = id })
end

local function seconds_of(text)
  local sum = 0
  local rest = text:lower():gsub("(%d+) *([smhdw])%a*", function(count, unit)
    sum = sum + (count + 0.0) * SECONDS[unit]
    return ""
  end)
  return not rest:find("%S") and not text:lower():find("mo") and sum > 0 and sum <= LONGEST and math.floor(sum)
end

flux.command("giveaway start", function(interaction, options)
  local seconds, wanted = seconds_of(options.duration), options.winners or 1
  if not seconds then return tell(interaction, "Write the duration like 30m, 12h or 1w 2d. It can be up to a year.") end
  local winners = wanted == 1 and "1 winner" or wanted .. " winners"
  local status, message = flux.request("POST", "/channels/" .. interaction.channel_id .. "/messages", {
    content = ("🎉 **Giveaway** with %s, ending <t:%d:R>"):format(winners, flux.now() + seconds),
    embeds = { { description = flux.escape(options.prize) } },
    components = { { type = ROW, components = {
      { type = BUTTON, custom_id = "enter", label = "Enter", style = BLUE },
      { type = BUTTON, custom_id = "leave", label = "Leave", style = GREY },
    } } },
  })
  if status ~= 200 then return tell(interaction, "I could not post here: " .. message.message) end
  flux.storage:set(message.id, { channel_id = message.channel_id, wanted = wanted, drawn = 0, announced = 0 })
  schedule(seconds, "draw", message.id)
  tell(interaction, "The giveaway has started.")
end)

-- What is stored before a reply is saved before it, so a confirmed entry is never lost.
local function set_entry(interaction, number, confirmation)
  local id = interaction.message.id
  local giveaway = flux.storage:get(id)
  if not giveaway or giveaway.is_over then return tell(interaction, "This giveaway is over.") end
  flux.member_storage(interaction.member.user.id):set("entry:" .. id, number)
  tell(interaction, confirmation)
end

flux.component("enter", function(interaction) set_entry(interaction, math.random(1 << 52), "You have entered.") end)
flux.component("leave", function(interaction) set_entry(interaction, nil, "You have left the giveaway.") end)

local function manage(name, handler)
  flux.command("giveaway " .. name, function(interaction, options)
    local id = options.message:match("(%d+)%s*$")
    local giveaway = id and flux.storage:get(id)
    if not giveaway then return tell(interaction, "That is no giveaway, or it ended over a week ago.") end
    local refusal = handler(giveaway)
    if refusal then return tell(interaction, refusal) end
    flux.storage:set(id, giveaway)
    schedule(0, "draw", id)
    tell(interaction, "I am drawing now.")
  end)
end

manage("end", function(giveaway)
  if giveaway.is_over then return "It has ended already." end
  giveaway.is_over = true
end)

manage("reroll", function(giveaway)
  if not giveaway.is_over then return "It has not ended yet." end
  if giveaway.wanted >= MAX_WINNERS then return "A giveaway can have " .. MAX_WINNERS .. " winners at most." end
  giveaway.wanted = giveaway.wanted + 1
end)

-- A drawn entry is deleted, so nobody wins twice. If some of those drawn have left, the timer runs again.
flux.timer("draw", function(id)
  local giveaway = flux.storage:get(id)
  if not giveaway then return end
  local missing = giveaway.wanted - giveaway.drawn
  local entries, pause = missing > 0 and flux.top("entry:" .. id, 50) or {}, 0
  for _, entry in ipairs(entries) do
    local status = flux.request("GET", "/guilds/" .. flux.guild_id .. "/members/" .. entry.user_id)
    if status ~= 200 and status ~= 404 then
      flux.report("Could not look up a member (status " .. status .. "), so the draw goes on in a minute.")
      pause = 60
      break
    end
    local storage = flux.member_storage(entry.user_id)
    storage:set("entry:" .. id, nil)
    if status == 200 then
      giveaway.drawn = giveaway.drawn + 1
      storage:set("won:" .. id, giveaway.drawn)
      if giveaway.drawn == giveaway.wanted then break end
    end
  end
  giveaway.is_over = true
  flux.storage:set(id, giveaway)
  schedule(pause, #entries > 0 and giveaway.drawn < giveaway.wanted and "draw" or "announce", id)
  schedule(KEPT, "forget", id)
end)

local function mentions(ids)
  return "<@" .. table.concat(ids, ">, <@") .. ">"
end

-- The edit comes first, because a crash repeats it. So the giveaway always names its winners.
flux.timer("announce", function(id)
  local giveaway, all, new = flux.storage:get(id), {}, {}
  if not giveaway then return end
  for _, winner in ipairs(flux.top("won:" .. id, MAX_WINNERS)) do
    table.insert(all, 1, winner.user_id)
    if winner.value > giveaway.announced then table.insert(new, 1, winner.user_id) end
  end
  local status, message = flux.request("PATCH", "/channels/" .. giveaway.channel_id .. "/messages/" .. id, {
    content = "🎉 **Giveaway** ended. " .. (#all > 0 and "Won by " .. mentions(all) or "Nobody won") .. ".",
    components = {},
  })
  if status == 404 then return schedule(0, "forget", id) end -- Deleting the message cancels the giveaway.
  if status ~= 200 then
    flux.report("Could not show a giveaway's winners, and will try again: " .. message.message)
    return schedule(600, "announce", id)
  end
  giveaway.announced = giveaway.drawn
  flux.storage:set(id, giveaway)
  local link = ("%s/channels/%s/%s/%s"):format(flux.server_url, flux.guild_id, giveaway.channel_id, id)
  local text = #new > 0 and "Congratulations, " .. mentions(new) .. "! You won this giveaway: "
    or "Nobody is left to draw for this giveaway: "
  flux.send(giveaway.channel_id, { content = text .. link, allowed_mentions = { users = new } })
end)

flux.timer("forget", function(id)
  local pages = { ["entry:" .. id] = flux.top("entry:" .. id, 100), ["won:" .. id] = flux.top("won:" .. id, 100) }
  flux.storage:set(id, nil)
  for key, entries in pairs(pages) do
    for _, entry in ipairs(entries) do flux.member_storage(entry.user_id):set(key, nil) end
    if #entries == 100 then schedule(1, "forget", id) end
  end
end)
