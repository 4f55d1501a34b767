-- Reads RSS 1.0, RSS 2.0, Atom and JSON Feed.
local WHOLE, START, END = 2 << 20, 1 << 20, 1 << 19 -- Of a longer feed, a handler has the memory for only the two ends.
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

local function as_title(text, is_html)
  text = tidy(text)
  if is_html then text = text:gsub("</p>", " "):gsub("<br ?/?>", " "):gsub("<[^<>]*>", "") end
  text = tidy(text:gsub("&(#?%w+);", character))
  return text == "" and "Untitled" or shorten(text, 200)
end

-- Posts of microblogs have no title, so their text stands in for it.
local function title_of(node)
  local title = child(node, "title", "description", "summary", "content")
  return as_title(title and title.text or "", title and (title.name == "description" or title.attributes.type == "html"))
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
local function as_link(address, base)
  local link = address and resolve(tidy(address), base) or ""
  link = link:gsub("[^%w%-._~:/?#@!$&+,;=%%]", function(byte) return ("%%%02X"):format(byte:byte()) end)
  return #link <= 800 and link:match("^https?://.+") or ""
end

-- Reads the dates of RSS and of ISO 8601. A zone's name counts as UTC, because a feed rarely mixes zones.
local function as_time(date)
  date = (date or ""):lower()
  local day, name, year, rest = date:match("(%d%d?) (%a%a%a)%a* (%d%d%d?%d?)(.*)")
  local month = name and MONTHS:find(name)
  if month then
    year, month = #year == 2 and "20" .. year or year, month // 4 + 1
  else
    year, month, day, rest = date:match("^(%d%d%d%d)%-(%d%d?)%-(%d%d?)(.*)")
    if not year then return nil end
  end
  local hour, minute, second = rest:match("^%D*(%d%d?):(%d%d):?(%d?%d?)")
  local clock = hour and ("%s:%s:%d"):format(hour, minute, tonumber(second) or 0) or "0:0:0"
  local time = flux.time(("%s-%s-%sT%s%s"):format(year, month, day, clock, rest:match("[+-]%d%d:?%d%d") or "Z"))
  return time and time > 86400 and time or nil -- Some sites write the year 1 or 1970 where they have no date.
end

-- Leaves out the articles in the middle of a long feed, or closes one that the fetch has cut.
local function shortened(xml, is_cut)
  if #xml <= WHOLE then return xml end
  local tag = xml:find("</item>", 1, true) and "</item>" or "</entry>"
  local _, last = xml:find(tag, START, true)
  if not last then return xml end
  if not is_cut then
    local _, resumed = xml:find(tag, #xml - END, true)
    return resumed and xml:sub(1, last) .. xml:sub(resumed + 1) or xml
  end
  local root = xml:match("<(%a[%w:]*)")
  return xml:sub(1, last) .. (root == "rss" and "</channel></rss>" or "</" .. root .. ">")
end

local function read_xml(xml, url)
  local root = flux.xml.decode(xml)
  if not root then return nil end
  local channel = root.name == "feed" and root
  for _, node in ipairs(root.children) do
    if node.name == "channel" then channel = node end
  end
  if not channel then return nil end
  local articles, base = {}, resolve(root.attributes["xml:base"], url)
  -- RSS 1.0 has its items beside the channel.
  for _, item in ipairs(root.name == "rss" and channel.children or root.children) do
    if item.name == "item" or item.name == "entry" then
      table.insert(articles, {
        id = text_of(child(item, "guid", "id")),
        title = title_of(item),
        link = as_link(address_of(item), resolve(item.attributes["xml:base"], base)),
        time = as_time(text_of(child(item, "published", "pubDate", "dc:date", "updated"))),
      })
    end
  end
  return title_of(channel), articles
end

-- Returns the first field that has a text or a number, and its name.
local function field(object, ...)
  for _, name in ipairs({ ... }) do
    local value = type(object) == "table" and object[name]
    if type(value) == "number" or type(value) == "string" and value:find("%S") then return tidy(tostring(value)), name end
  end
end

local function read_json(json, url)
  local feed, articles = flux.json.decode(json), {}
  if not (field(feed, "version") or ""):find("jsonfeed.org", 1, true) or type(feed.items) ~= "table" then return nil end
  for _, item in ipairs(feed.items) do
    local title, source = field(item, "title", "summary", "content_text", "content_html")
    local attachment = type(item) == "table" and type(item.attachments) == "table" and item.attachments[1]
    table.insert(articles, {
      id = field(item, "id"),
      title = as_title(title or "", source == "content_html"),
      link = as_link(field(item, "url", "external_url") or field(attachment, "url"), url),
      time = as_time(field(item, "date_published", "date_modified")),
    })
  end
  return as_title(field(feed, "title") or ""), articles
end

-- Returns the feed's title and its articles, newest first, or raises an error that the owner can read.
return function(text, url, is_cut)
  local name, articles
  if text:find("^%s*{") then
    name, articles = read_json(text, url)
  else
    name, articles = read_xml(shortened(text, is_cut), url)
  end
  if not name and not is_cut then
    error("This is not an RSS or Atom feed, nor a JSON Feed. Look for a link to one on the site.", 0)
  end
  for position, article in ipairs(articles or {}) do
    article.position, article.id = position, article.id or article.link ~= "" and article.link or article.title
  end
  table.sort(articles or {}, function(a, b)
    if a.time == b.time then return a.position < b.position end
    return (a.time or math.mininteger) > (b.time or math.mininteger)
  end)
  if is_cut and (not articles or #articles > 1 and articles[1].position > #articles / 2) then
    error("A feed of more than 4 MiB must be RSS or Atom, and list its newest articles first.", 0)
  end
  return name, articles
end
