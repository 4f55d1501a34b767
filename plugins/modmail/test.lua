local function begin(t)
  local staff = t.role("Staff")
  local ada, helper = t.join("Ada"), t.join("Helper")
  t.owner:put("/guilds/" .. t.guild_id .. "/members/" .. helper.id .. "/roles/" .. staff)
  t.enable({ channel = t.channel_id, staff_role = staff })
  return ada, helper, ada:post("/users/@me/channels", { recipient_id = t.bot_id }).id
end

local function open_thread(t, helper)
  return t.wait(function() return helper:get("/guilds/" .. t.guild_id .. "/threads/active").threads[1] end, "a thread").id
end

local function path(message) return "/channels/" .. message.channel_id .. "/messages/" .. message.id end

local function follows(t, author, original, reader, copy)
  author:patch(path(original), { content = "Edited" })
  t.wait(function() return reader:get(path(copy)).embeds[1].description == "Edited" end, "the edit")
  author:delete(path(original))
  t.wait(function() return reader:request("GET", path(copy)) == 404 end, "the deletion")
end

test("the staff answer in private, and edits and deletions follow", function(t)
  local ada, helper, direct = begin(t)
  local question = ada:send(direct, "Can you help?")
  local thread = open_thread(t, helper)
  t.contains(t.next_message(thread).content, "<@" .. ada.id .. "> wrote")
  local asked = t.next_message(thread)
  t.equal(asked.embeds[1].description, "Can you help?")
  t.contains(t.next_message(direct, ada).content, "The staff have your message")
  t.equal(ada:request("GET", "/channels/" .. thread .. "/messages"), 403)

  helper:send(thread, "// A note.")
  local answer = helper:send(thread, "Yes.")
  local answered = t.next_message(direct, ada)
  t.equal(answered.embeds[1].description, "Yes.")
  follows(t, helper, answer, ada, answered)

  t.contains(helper:command(thread, "modmail close").content, "closed this conversation")
  t.contains(t.next_message(direct, ada).content, "Write again")
  follows(t, ada, question, helper, asked)
  ada:send(direct, "One more thing.")
  t.equal(helper:get("/channels/" .. open_thread(t, helper)).name, "modmail-0002")
end)

test("a blocked member is told so, until the staff unblock them", function(t)
  local ada, helper, direct = begin(t)
  ada:send(direct, "Spam")
  t.next_message(direct, ada)
  t.contains(helper:command(open_thread(t, helper), "modmail block").content, "blocked the member")
  t.next_message(direct, ada)
  ada:send(direct, "More spam")
  t.contains(t.next_message(direct, ada).content, "not delivered")
  t.contains(ada:command(t.channel_id, "modmail unblock", { member = ada.id }).content, "Only the staff")
  helper:command(t.channel_id, "modmail unblock", { member = ada.id })
  ada:send(direct, "Sorry")
  t.contains(t.next_message(direct, ada).content, "The staff have your message")
end)
