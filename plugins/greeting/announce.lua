-- Posts welcomes and goodbyes. A `kind` is the setting with the text: "message" or "goodbye".
-- After one message, those of the next seconds are gathered into one.
local announce = {}
local PAUSE <const>, MOST_NAMES <const>, MOST_CHARACTERS <const>, VERIFICATION_LEVEL <const> = 10, 50, 2000, 50009
local LONGEST_WAIT <const> = 3600

-- Fills in a template, and returns it with the ids of the people whom it names. The others are only counted.
function announce.fill(template, people)
  local needs_guild = template:find("{community}") or template:find("{count}")
  local guild = needs_guild and flux.get("/guilds/" .. flux.guild_id .. "?with_counts=true") or {}
  for count = math.min(#people, MOST_NAMES), 1, -1 do
    local ids, mentions, names = {}, {}, {}
    for index, person in ipairs(table.move(people, 1, count, 1, {})) do
      ids[index], mentions[index], names[index] = person.id, "<@" .. person.id .. ">", person.name
    end
    local others = count < #people and " (+" .. #people - count .. ")" or ""
    local content = flux.format(template, {
      user = flux.raw(table.concat(mentions, ", ") .. others),
      name = table.concat(names, ", ") .. others,
      community = guild.name,
      count = guild.approximate_member_count,
    })
    if count == 1 or utf8.len(content) <= MOST_CHARACTERS then return content, ids end
  end
end

local function enqueue(kind, person)
  local own, state = flux.member_storage(person.id), flux.storage:get(kind)
  own:set(kind .. " person", { id = person.id, name = person.name, since = person.since or flux.now() })
  own:set(kind, -flux.now()) -- `flux.top` then has the oldest first.
  if state.is_gathering then return end
  flux.storage:set(kind, { is_gathering = true })
  flux.after(math.max(0, state.pause_end - flux.now()), "announce", { key = kind, data = kind })
end

local function post(kind, people)
  local channel, template, allowed = flux.settings.channel, flux.settings[kind] or "", {}
  for _, person in ipairs(people) do
    local ok, code, is_locked_down = flux.may_post(person.id, channel, person.name)
    if is_locked_down or code == VERIFICATION_LEVEL and flux.is_locked_down() then return end
    if code == VERIFICATION_LEVEL then
      ok = not template:find("{name}")
      if not ok and flux.now() - (person.since or flux.now()) < LONGEST_WAIT then enqueue(kind, person) end
    end
    if ok then table.insert(allowed, person) end
    if ok and kind == "message" then flux.member_storage(person.id):set("welcomed", true) end
  end
  if #allowed == 0 or template == "" then return end
  local content, ids = announce.fill(template, allowed)
  -- AutoMod has seen each name, and the rest is the owner's text.
  flux.send(channel, { content = content, allowed_mentions = { users = ids }, on_behalf_of = ids, member_text = "" })
end

local function try_to_post(kind, people)
  local ok, problem = pcall(post, kind, people)
  local what = kind == "goodbye" and "goodbye" or "welcome"
  if not ok then flux.report("Could not post the " .. what .. " message: " .. problem) end
end

function announce.add(kind, person)
  local state = flux.storage:get(kind)
  if state and (state.is_gathering or flux.now() < state.pause_end) then return enqueue(kind, person) end
  flux.storage:set(kind, { pause_end = flux.now() + PAUSE })
  try_to_post(kind, { person })
end

function announce.cancel(kind, user_id)
  flux.member_storage(user_id):set(kind, nil)
  flux.member_storage(user_id):set(kind .. " person", nil)
end

flux.timer("announce", function(kind)
  local waiting, people = flux.top(kind, 100), {}
  for _, row in ipairs(waiting) do
    people[#people + 1] = flux.member_storage(row.user_id):get(kind .. " person")
    announce.cancel(kind, row.user_id)
  end
  flux.storage:set(kind, { pause_end = flux.now() + PAUSE, is_gathering = #waiting == 100 })
  if #waiting == 100 then flux.after(PAUSE, "announce", { key = kind, data = kind }) end
  try_to_post(kind, people)
end)

return announce
