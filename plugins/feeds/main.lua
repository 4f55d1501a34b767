local parse = require("parse")

local MAX_POSTS = 10 -- in one check, so that a feed that changes all its ids does not flood the channel
local NEWEST, REMEMBERED = 100, 400 -- More are remembered than posted, because old articles can move up or come back.

-- FNV-1a, which makes addresses and ids short enough to store.
local function hash(text)
  local sum = 0xcbf29ce484222325
  for index = 1, #text do sum = (sum ~ text:byte(index)) * 0x100000001b3 end
  return ("%x"):format(sum)
end

local function feeds_by_key()
  local feeds = {}
  for _, feed in ipairs(flux.settings.feeds) do feeds["seen:" .. hash(feed.channel .. feed.url)] = feed end
  return feeds
end

-- Returns the articles that are new, and the ids to remember.
local function compare(articles, seen)
  local was_seen, is_kept, new, ids = {}, {}, {}, {}
  local function keep(id)
    if not is_kept[id] and #ids < REMEMBERED then table.insert(ids, id) end
    is_kept[id] = true
  end
  for _, id in ipairs(seen) do was_seen[id] = true end
  for index, article in ipairs(articles) do
    local id = hash(article.id)
    if index <= NEWEST and not was_seen[id] and not is_kept[id] then table.insert(new, article) end
    keep(id)
  end
  for _, id in ipairs(seen) do keep(id) end
  return new, ids
end

local function post(feed, name, article)
  local text = flux.format(flux.settings.message, { feed = name, title = article.title, link = flux.raw(article.link) })
  if feed.role then text = "<@&" .. feed.role .. "> " .. text end
  flux.send(feed.channel, { content = text:match(".*%S"), allowed_mentions = { roles = { feed.role } } })
end

local function check(key, feed)
  local url = feed.url:gsub("%s", "")
  if not url:find("://") then url = "https://" .. url end
  local response, problem = flux.fetch(url)
  if not response then error(problem, 0) end
  if response.status ~= 200 then error("The site answered with status " .. response.status .. ".", 0) end
  local name, articles = parse(response.body, url)
  if not name then error("This is not an RSS or Atom feed. Look for a link to one on the site.", 0) end
  local seen = flux.storage:get(key)
  local new, ids = compare(articles, seen or {})
  -- This is stored before anything is posted, so a crash repeats nothing.
  if #new > 0 or not seen then flux.storage:set(key, ids) end
  for index = math.min(#new, seen and MAX_POSTS or 1), 1, -1 do post(feed, name, new[index]) end
end

flux.timer("check", function(key)
  local feed = feeds_by_key()[key]
  if not feed then return end
  -- A site that is down must not get the plugin paused.
  local ok, problem = pcall(check, key, feed)
  if not ok then flux.report("Could not post from " .. feed.url .. ": " .. problem) end
end)

-- Each feed gets a timer, and so a time limit, of its own.
local function check_all()
  for key in pairs(feeds_by_key()) do flux.after(1, "check", { key = key, data = key }) end
end

flux.timer("check_all", check_all)

flux.on("CONFIGURE", function()
  local feeds = feeds_by_key()
  for _, entry in ipairs(flux.storage:list("seen:")) do
    if not feeds[entry.key] then flux.storage:set(entry.key, nil) end
  end
  flux.every(flux.settings.minutes * 60, "check_all")
  check_all()
end)
