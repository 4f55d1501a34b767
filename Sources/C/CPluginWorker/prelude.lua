-- Makes the `flux` table of each new state, and returns the function that dispatches events.
-- Nothing here protects the node, which checks every call itself. docs/plugins/reference.md is the contract.
-- luacheck: globals flux print require load loadfile dofile
local native, null, Array, Object, Raw, seed = ...
local fail = native.fail
-- A plugin may well name a global `type` or `next`.
local type, next, pairs, ipairs, tostring, table = type, next, pairs, ipairs, tostring, table

load, loadfile, dofile = nil, nil, nil
math.randomseed(seed)

local flux = { null = null, settings = {}, now = native.now, time = native.time, timestamp = native.timestamp }
_G.flux = flux

local function expect(value, kind, what)
  if type(value) ~= kind then fail(("%s must be a %s, not %s"):format(what, kind, type(value))) end
  return value
end

local function id(value, what)
  if not expect(value, "string", what):find("^%d+$") then fail(what .. " must have only digits") end
  return value
end

local is_loaded = false

local function too_early()
  fail("this works only inside a handler, such as that of CONFIGURE")
end

local function call(name, arguments)
  if not is_loaded then too_early() end
  return native.call(name, arguments)
end

local modules = { ["flux.call"] = call } -- for the library of `flux plugin test`

function require(name)
  if modules[expect(name, "string", "a module's name")] == nil then
    local chunk = native.file(name .. ".lua") or fail("the plugin has no file " .. name .. ".lua")
    modules[name] = false
    modules[name] = chunk(name) or true
  end
  return modules[name] or fail(name .. ".lua requires itself, or has failed before")
end

-- The log

function print(...)
  local values = table.pack(...)
  for index = 1, values.n do
    local value = values[index]
    local ok, json = pcall(native.encode_json, value)
    values[index] = ok and type(value) == "table" and getmetatable(value) ~= Raw and json or tostring(value)
  end
  call("log", { level = "info", text = table.concat(values, " ") })
end

function flux.report(text)
  call("log", { level = "error", text = tostring(text) })
end

-- Data

function flux.array(list)
  return setmetatable(list or {}, Array)
end

local function as_object(value)
  local is_empty = type(value) == "table" and next(value) == nil and getmetatable(value) ~= Array
  return is_empty and setmetatable({}, Object) or value
end

local function decoder(decode)
  return function(text)
    local ok, result = pcall(decode, expect(text, "string", "the text"))
    if ok then return result end
    return nil, (result:gsub("^%S+:%d+: ", ""))
  end
end

flux.json = { encode = native.encode_json, decode = decoder(native.decode_json) }
flux.xml = { decode = decoder(native.decode_xml) }
flux.hmac, flux.secure_equal = native.hmac, native.secure_equal

function flux.url_encode(text)
  return (tostring(text):gsub("[^%w._~-]", function(byte) return ("%%%02X"):format(byte:byte()) end))
end

-- Time zones

function flux.local_time(seconds, zone)
  seconds = math.floor(expect(seconds, "number", "the time"))
  local offset = call("zone_offset", { seconds = seconds, zone = expect(zone, "string", "the time zone") })
  if not offset then return nil, "There is no such time zone." end
  local time = { offset = offset, weekday = ((seconds + offset) // 86400 + 3) % 7 + 1 }
  local digits = native.timestamp(seconds + offset):gmatch("%d+")
  for _, key in ipairs({ "year", "month", "day", "hour", "minute", "second" }) do time[key] = tonumber(digits()) end
  return time
end

function flux.from_local_time(time, zone)
  local function part(key, default) return expect(expect(time, "table", "the time")[key] or default, "number", key) end
  local months = part("year") * 12 + part("month") - 1
  local first_day = native.time(("%04d-%02d-01T00:00:00Z"):format(months // 12, months % 12 + 1))
  local seconds = (first_day or fail("the year must be from 1970 to 9999"))
    + (part("day") - 1) * 86400 + part("hour", 0) * 3600 + part("minute", 0) * 60 + part("second", 0)
  zone = expect(zone, "string", "the time zone")
  local offset = call("zone_offset", { seconds = seconds, zone = zone, is_local = true })
  if not offset then return nil, "There is no such time zone." end
  return seconds - offset
end

-- Text

flux.fold, flux.words = native.fold, native.words

function Raw.__tostring(raw) return raw[1] end
function Raw.__concat(left, right) return tostring(left) .. tostring(right) end

function flux.raw(text)
  return setmetatable({ tostring(text) }, Raw)
end

function flux.mention(user_id)
  return flux.raw("<@" .. id(user_id, "the user's id") .. ">")
end

function flux.escape(value)
  if getmetatable(value) == Raw or type(value) == "number" then return tostring(value) end
  return ("\n" .. tostring(value))
    :gsub("[\\*_~|`<>#%[%]]", "\\%0")
    :gsub("://", "\\://")
    :gsub("(\n *)([-+])", "%1\\%2")
    :gsub("(\n *%d+)([.)])%f[ \0]", "%1\\%2")
    :gsub("@", "@\u{200B}") -- A backslash does not keep a mention from notifying.
    :sub(2)
end

function flux.format(template, values)
  expect(values, "table", "the values")
  return (expect(template, "string", "the template"):gsub("{([%w_]+)}", function(key)
    return values[key] ~= nil and flux.escape(values[key])
  end))
end

-- Requests

local MAX_FILE_BYTES <const> = 500000

-- A call is JSON, which holds only UTF-8.
local function encode_files(files)
  local digits, encoded, size = {}, {}, 0
  for byte = 0, 255 do digits[string.char(byte)] = ("%02x"):format(byte) end
  if next(expect(files, "table", "files")) ~= nil and not files[1] then fail("files must be a list of { name, content }") end
  for index, file in ipairs(files) do
    size = size + #expect(expect(file, "table", "a file").content, "string", "a file's content")
    if size > MAX_FILE_BYTES then fail("a message's files may have at most 500 kB") end
    encoded[index] = { name = expect(file.name, "string", "a file's name"), content = (file.content:gsub(".", digits)) }
  end
  return encoded
end

local function copy_with(original, key, value)
  local copy = {}
  for name, field in pairs(original) do copy[name] = field end
  copy[key] = value
  return as_object(copy)
end

-- Returns the body without its message's files, and the files. A callback has its message in `data`, and a post in `message`.
local function split_files(body)
  if type(body) ~= "table" then return body end
  if body.files ~= nil then return copy_with(body, "files", nil), encode_files(body.files) end
  local key = body.data and "data" or "message"
  if type(body[key]) ~= "table" or body[key].files == nil then return body end
  return copy_with(body, key, copy_with(body[key], "files", nil)), encode_files(body[key].files)
end

function flux.request(method, path, body, reason)
  local files
  body, files = split_files(body)
  local response = call("request", {
    method = expect(method, "string", "the method"):upper(),
    path = expect(path, "string", "the path"),
    body = as_object(body),
    files = files,
    reason = reason,
  })
  return response.status, response.body
end

-- One of the invalid fields that a response lists, such as "embeds.0.title: Must be 256 or fewer in length."
local function field_error(errors, path)
  if errors._errors then return (path or "body") .. ": " .. errors._errors[1].message end
  local key, inner = next(errors)
  return key and field_error(inner, path and path .. "." .. key or key)
end

for _, name in ipairs({ "get", "post", "put", "patch", "delete" }) do
  flux[name] = function(path, body, reason)
    local status, response = flux.request(name, path, body, reason)
    if status < 300 then return response end
    if type(response) ~= "table" then response = {} end
    local problem = response.errors and field_error(response.errors) or response.message or "The request failed"
    local shown = path:gsub("^(/interactions/%d+/)[^/]+", "%1TOKEN"):gsub("^(/webhooks/%d+/)[^/]+", "%1TOKEN")
    fail(("%s (status %d from %s %s)"):format(problem, status, name:upper(), shown))
  end
end

local function as_message(value)
  if type(value) == "table" and getmetatable(value) ~= Raw then return value end
  if value == nil then fail("the message is nil") end
  return { content = tostring(value) }
end

function flux.voice_states() return call("voice_states", {}) end

function flux.send(channel_id, message)
  return flux.post("/channels/" .. id(channel_id, "the channel's id") .. "/messages", as_message(message))
end

function flux.may_post(user_id, channel_id, text)
  local user, channel = id(user_id, "the user's id"), id(channel_id, "the channel's id")
  local answer = call("screen", { user = user, channel = channel, text = text })
  return answer.code == nil, answer.code, answer.lockdown
end

function flux.is_locked_down()
  return call("screen", as_object({})).lockdown == true
end

function flux.reply(interaction, message)
  local MESSAGE_RESPONSE <const>, EPHEMERAL <const> = 4, 64
  if type(interaction) ~= "table" or not interaction.token then
    fail("flux.reply needs an interaction; answer a message with flux.send")
  end
  local data = {}
  for key, value in pairs(as_message(message)) do data[key] = value end
  if data.ephemeral then data.flags = (data.flags or 0) | EPHEMERAL end
  data.ephemeral = nil
  local path = "/interactions/" .. interaction.id .. "/" .. interaction.token .. "/callback"
  flux.post(path, { type = MESSAGE_RESPONSE, data = as_object(data) })
end

local function role_path(user_id, role_id)
  local member = "/guilds/" .. flux.guild_id .. "/members/" .. id(user_id, "the user's id")
  return member .. "/roles/" .. id(role_id, "the role's id")
end

function flux.add_role(user_id, role_id, reason) flux.put(role_path(user_id, role_id), nil, reason) end
function flux.remove_role(user_id, role_id, reason) flux.delete(role_path(user_id, role_id), nil, reason) end

function flux.fetch(url, options)
  options = expect(options or {}, "table", "the options")
  local response = call("fetch", {
    url = expect(url, "string", "the address"),
    method = options.method,
    partial = options.partial,
    headers = as_object(options.headers),
    body = options.body and expect(options.body, "string", "the body"),
  })
  if response.error then return nil, response.error end
  return response
end

-- Storage

local Storage = {}
Storage.__index = Storage

local function user_of(storage)
  if getmetatable(storage) ~= Storage then fail("call storage with a colon, as in flux.storage:get(key)") end
  return storage.user
end

function Storage:get(key)
  return call("get", { user = user_of(self), key = expect(key, "string", "the key") })
end

function Storage:set(key, value)
  if value == nil then value = null end
  call("set", { user = user_of(self), key = expect(key, "string", "the key"), value = value })
end

function Storage:list(prefix, after)
  return call("list", { user = user_of(self), prefix = prefix or "", after = after, limit = 100 })
end

flux.storage = setmetatable({}, Storage)

function flux.member_storage(user_id)
  return setmetatable({ user = id(user_id, "the user's id") }, Storage)
end

function flux.top(key, limit, options)
  local skip_banned = options and expect(options, "table", "the options").skip_banned
  return call("top", { key = expect(key, "string", "the key"), limit = limit or 10, skip_banned = skip_banned })
end

-- Timers

local function scheduler(repeats)
  return function(seconds, name, options)
    options = expect(options or {}, "table", "the options")
    call("schedule", {
      seconds = math.ceil(expect(seconds, "number", "the delay")),
      name = expect(name, "string", "a timer's name"),
      key = options.key,
      user = options.user_id,
      data = options.data,
      repeats = repeats,
    })
  end
end

flux.after, flux.every = scheduler(false), scheduler(true)

function flux.cancel(name, key)
  call("cancel", { name = expect(name, "string", "a timer's name"), key = key })
end

-- Handlers

local handlers = { on = {}, command = {}, component = {}, timer = {} }
local declared_events -- only while the node checks new code

for kind, by_name in pairs(handlers) do
  flux[kind] = function(name, handler)
    -- It would be lost with the state.
    if is_loaded then fail("call flux." .. kind .. " at the top level of a file, not inside a handler") end
    if by_name[expect(name, "string", "the name")] then fail(name .. " has a handler already") end
    if kind == "on" and declared_events and not declared_events[name] then
      fail(name .. " is not among the events in plugin.yaml")
    end
    by_name[name] = expect(handler, "function", "the handler")
  end
end

-- A command's name with its subcommands, and its options by name.
local function read_command(data)
  local SUBCOMMAND_GROUP <const> = 2
  local name, options, values = data.name, data.options or {}, {}
  while options[1] and options[1].type <= SUBCOMMAND_GROUP do
    name, options = name .. " " .. options[1].name, options[1].options or {}
  end
  for _, option in ipairs(options) do values[option.name] = option.value end
  return name, values
end

local function read_fields(parent, values)
  for _, child in ipairs(parent.components or { parent.component }) do
    if child.custom_id then values[child.custom_id] = child.values or child.value end
    read_fields(child, values)
  end
  return values
end

local function missing(kind, name)
  fail(("the plugin has no flux.%s(%q, ...)"):format(kind, name))
end

local function interact(interaction)
  local COMMAND <const>, AUTOCOMPLETE <const> = 2, 4
  local data, fallback = interaction.data, handlers.on.INTERACTION_CREATE
  if interaction.type == COMMAND then
    local name, options = read_command(data)
    local handler = handlers.command[name] or handlers.command[data.name]
    if handler then return handler(interaction, options) end
    if not fallback then missing("command", name) end
  elseif interaction.type ~= AUTOCOMPLETE then
    local name, colon, argument = data.custom_id:match("^([^:]*)(:?)(.*)")
    local handler = handlers.component[name]
    if handler then return handler(interaction, colon == ":" and argument or nil, read_fields(data, {})) end
    if not fallback then missing("component", name) end
  end
  if fallback then fallback(interaction) end
end

-- The top level knows no guild, so it does the same in the node's check as in every guild.
local function load_plugin()
  local context = native.call("context")
  setmetatable(flux.settings, { __index = too_early })
  setmetatable(flux, { __index = function(_, key) return context[key] and too_early() end })
  require("main")
  setmetatable(flux.settings, Object)
  setmetatable(flux, nil)
  for key, value in pairs(context.settings) do flux.settings[key] = value end
  flux.guild_id, flux.bot_id, flux.server_url = context.guild_id, context.bot_id, context.server_url
  flux.incoming_url = context.incoming_url
  is_loaded = true
end

return function(name, event)
  if name == "CHECK" then declared_events = event end
  if not is_loaded then load_plugin() end
  if name == "INTERACTION_CREATE" then
    interact(event)
  elseif name == "TIMER" then
    local handler = handlers.timer[event.name] or missing("timer", event.name)
    handler(event.data)
  elseif name == "INCOMING_REQUEST" then
    local response = (handlers.on[name] or missing("on", name))(event)
    if response ~= nil then call("respond", expect(response, "table", "the response")) end
  elseif handlers.on[name] then
    handlers.on[name](event)
  end
end
