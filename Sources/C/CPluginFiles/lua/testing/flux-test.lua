-- `test` and its argument `t`. PluginTest.swift answers the calls.
local call = require("flux.call")
local new_person = require("flux-test-person")

local POLL_MILLISECONDS = 50
-- The other types are the system's, such as the notice that the bot has joined.
local WRITTEN_TYPES = { [0] = true, [19] = true, [20] = true, [23] = true }

local names, bodies = {}, {}

function _G.test(name, body)
  if type(name) ~= "string" or type(body) ~= "function" then error('expected test("name", function(t) ... end)', 2) end
  if bodies[name] then error("another test has this name", 2) end
  names[#names + 1], bodies[name] = name, body
end

local function same(left, right)
  if type(left) ~= "table" or type(right) ~= "table" then return left == right end
  for key, value in pairs(left) do
    if not same(value, right[key]) then return false end
  end
  for key in pairs(right) do
    if left[key] == nil then return false end
  end
  return true
end

local function show(value)
  return value == nil and "nil" or flux.json.encode(value)
end

local function new_context(scene)
  local t = { guild_id = scene.guild_id, channel_id = scene.channel_id }
  -- What the test's people share. `seen` has the ids of the messages that the test was given.
  local shared = { t = t, seen = {} }

  function shared.poll(condition)
    for _ = 0, scene.timeout * 1000 // POLL_MILLISECONDS do
      local value = condition()
      if value then return value end
      call("sleep", { milliseconds = POLL_MILLISECONDS })
    end
  end

  function t.wait(condition, what)
    return shared.poll(condition) or error(("timed out after %d s waiting for %s"):format(scene.timeout, what or "this"))
  end

  local function settle()
    t.wait(function() return call("is_settled", {}) end, "the plugin's handlers")
  end

  local function create(kind, name, fields)
    local body = { name = name }
    for key, value in pairs(fields or {}) do body[key] = value end
    return t.owner:post("/guilds/" .. t.guild_id .. "/" .. kind, body).id
  end

  t.owner = new_person(shared, scene.owner, "Owner")

  function t.role(name, fields) return create("roles", name, fields) end

  function t.channel(name, fields) return create("channels", name, fields) end

  function t.enable(settings)
    t.bot_id = call("enable", { settings = settings })
    settle()
  end

  function t.join(name)
    local person = new_person(shared, call("register", {}), name)
    person:post("/invites/" .. scene.invite)
    return person
  end

  function t.next_message(channel_id, reader)
    return t.wait(function()
      local messages = (reader or t.owner):get("/channels/" .. channel_id .. "/messages?limit=100")
      for index = #messages, 1, -1 do
        local message = messages[index]
        if message.author.id == t.bot_id and WRITTEN_TYPES[message.type] and not shared.seen[message.id] then
          shared.seen[message.id] = true
          return message
        end
      end
    end, "a message from the plugin")
  end

  function t.advance(seconds)
    settle()
    call("advance", { time = ("%.3f seconds"):format(seconds) })
    settle()
  end

  function t.serve(path, text) return call("serve", { path = path, text = text }) end

  function t.request(request)
    local response = call("incoming_request", request or {})
    return response.status, response.body
  end

  function t.log() return call("read_log", {}) end

  function t.equal(actual, expected)
    if not same(actual, expected) then error("expected " .. show(expected) .. ", but got " .. show(actual)) end
  end

  function t.contains(text, part)
    if type(text) ~= "string" or not text:find(part, 1, true) then
      error("expected a text with " .. show(part) .. ", but got " .. show(text))
    end
  end

  return t
end

-- Reports an error at the line of test.lua that led to it. Without the debug library, `error` reads the stack.
local function locate(problem)
  local message = tostring(problem):gsub("^flux%-test[%a-]*%.lua:%d+: ", "")
  if message:find("^test%.lua:") then return message end
  for level = 1, 100 do
    local _, place = pcall(error, "", level)
    if place:find("^test%.lua:") then return place .. message end
  end
  return message
end

flux.on("LIST_TESTS", function()
  for _, name in ipairs(names) do call("found", { name = name }) end
end)

flux.on("RUN_TEST", function(scene)
  local passed, message = xpcall(bodies[scene.name], locate, new_context(scene))
  if not passed then error(message, 0) end
end)
