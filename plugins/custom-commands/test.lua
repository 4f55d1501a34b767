test("each kind of match answers only what it should", function(t)
  t.enable({ cooldown = 0, commands = {
    { trigger = "!rules", response = "Be kind, {name}." },
    { trigger = "привет", match = "exact", response = "!rules" },
    { trigger = "c++", match = "words", response = "words" },
    { trigger = "帮助", match = "anywhere", response = "anywhere" },
    { trigger = "what's the œuvre", match = "words", response = "folded" },
  } })
  local ada = t.join("**x**")
  for _, case in ipairs({
    { ignored = "привет all", answered = "!RULES please", with = [[Be kind, \*\*x\*\*.]] },
    { ignored = "!ruleset", answered = "Привет", with = "!rules" },
    { ignored = "see !rules", answered = "Who knows C++?", with = "words" },
    { ignored = "abc++", answered = "请帮助我", with = "anywhere" },
    { ignored = "what's the œuvreé", answered = "¿What’s the ŒUVRE👋", with = "folded" },
  }) do
    t.owner:send(t.channel_id, case.ignored)
    ada:send(t.channel_id, case.answered)
    t.equal(t.next_message(t.channel_id).content, case.with)
  end
end)

test("a response is not repeated during the cooldown", function(t)
  t.enable({ cooldown = 60, commands = { { trigger = "!a", response = "A" }, { trigger = "!b", response = "B" } } })
  for _, text in ipairs({ "!a", "!a", "!b" }) do t.owner:send(t.channel_id, text) end
  t.equal(t.next_message(t.channel_id).content, "A")
  t.equal(t.next_message(t.channel_id).content, "B")
end)

test("a ban deletes a response with the member's name", function(t)
  t.enable({ commands = { { trigger = "!hi", response = "Hi {name}" } } })
  local rude = t.join("Rude")
  rude:send(t.channel_id, "!hi")
  local path = "/channels/" .. t.channel_id .. "/messages/" .. t.next_message(t.channel_id).id
  t.owner:put("/guilds/" .. t.guild_id .. "/bans/" .. rude.id, { delete_message_seconds = 3600 })
  t.wait(function() return t.owner:request("GET", path) == 404 end)
end)
