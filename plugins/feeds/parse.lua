-- Reads RSS 1.0, RSS 2.0 and Atom.
local MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec"
local ENTITIES = { amp = "&", lt = "<", gt = ">", quot = '"', apos = "'", nbsp = " ", hellip = "…", ndash = "–",
  mdash = "—", lsquo = "‘", rsquo = "’", ldquo = "“", rdquo = "”" }

-- Returns the first child that has text, trying the names in order.
local function child(node, ...)
  for _, name in ipairs({ ... }) do
    for _, found in ipairs(node.children) do
      if found.name == name and found.text:find("%S") then return found end
    end
  end
end

local function shorten(text, length)
  local cut = utf8.offset(text, length + 1)
  return cut and cut <= #text and text:sub(1, cut - 1) .. "…" or text
end

local function tidy(text)
  return shorten(text, 2000):gsub("%s+", " "):match("^ ?(.-) ?$")
end

local function text_of(node)
  return node and tidy(node.text)
end

local function character(entity)
  local code = tonumber(entity:match("^#(%d+)$") or "") or tonumber(entity:match("^#[xX](%x+)$") or "", 16)
  if code and code >= 32 and code <= 0x10FFFF and (code < 0xD800 or code > 0xDFFF) then return utf8.char(code) end
  return ENTITIES[entity]
end

-- Posts of microblogs have no title, so their text stands in for it.
local function title_of(node)
  local title = child(node, "title", "description", "summary", "content")
  if not title then return "Untitled" end
  local text = text_of(title)
  if title.name == "description" or title.attributes.type == "html" then
    text = text:gsub("</p>", " "):gsub("<br ?/?>", " "):gsub("<[^<>]*>", "")
  end
  text = tidy(text:gsub("&(#?%w+);", character))
  return text == "" and "Untitled" or shorten(text, 200)
end

local function address_of(item)
  local enclosure
  for _, node in ipairs(item.children) do
    local attributes = node.attributes
    if node.name == "link" and attributes.href and (attributes.rel or "alternate") == "alternate" then
      return attributes.href
    end
    if node.name == "enclosure" then enclosure = attributes.url end
  end
  local guid = child(item, "guid")
  local permalink = guid and guid.attributes.isPermaLink ~= "false" and text_of(guid):match("^https?://.+")
  return text_of(child(item, "link")) or permalink or enclosure
end

local function resolve(link, base)
  if not link then return base end
  if link:find("^%a[%w+.-]*:") then return link end
  local scheme, host, path = base:match("^(%a+:)(//[^/?#]*)([^?#]*)")
  if not scheme then return link end
  if link:find("^//") then return scheme .. link end
  if link:find("^[?#]") then return scheme .. host .. path .. link end
  return scheme .. host .. (link:find("^/") and "" or path:match("^.*/") or "/") .. link
end

-- A link is posted unescaped, so it must hold nothing that ends it or starts Markdown.
local function link_of(item, base)
  local address = address_of(item)
  local link = address and resolve(tidy(address), resolve(item.attributes["xml:base"], base)) or ""
  link = link:gsub("[^%w%-._~:/?#@!$&+,;=%%]", function(byte) return ("%%%02X"):format(byte:byte()) end)
  return #link <= 800 and link:match("^https?://.+") or ""
end

-- Returns a text that sorts by time. It ignores time zones, because a feed rarely mixes them.
local function date_of(item)
  local date = (text_of(child(item, "published", "pubDate", "dc:date", "updated")) or ""):lower()
  local day, name, year, time = date:match("(%d%d?) (%a%a%a)%a* (%d%d%d?%d?) ?([%d:]*)")
  local month = name and MONTHS:find(name)
  if month then return ("%s-%02d-%02dt%s"):format(year, month // 4 + 1, day, time) end
  return date:match("^%d%d%d%d%-.*") or ""
end

-- Returns the feed's title and its articles, newest first, or nil if the text is not a feed.
return function(xml, url)
  local root = flux.xml.decode(xml)
  if not root then return nil end
  local channel = root.name == "feed" and root
  for _, node in ipairs(root.children) do
    if node.name == "channel" then channel = node end
  end
  if not channel then return nil end
  local articles, base = {}, resolve(root.attributes["xml:base"], url)
  -- RSS 1.0 has its items beside the channel.
  for position, item in ipairs(root.name == "rss" and channel.children or root.children) do
    if item.name == "item" or item.name == "entry" then
      local article = { title = title_of(item), link = link_of(item, base), date = date_of(item), position = position }
      article.id = text_of(child(item, "guid", "id")) or article.link ~= "" and article.link or article.title
      table.insert(articles, article)
    end
  end
  table.sort(articles, function(a, b) return a.date > b.date or a.date == b.date and a.position < b.position end)
  return title_of(channel), articles
end
