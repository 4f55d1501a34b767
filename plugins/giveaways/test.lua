local function start(t, winners)
  t.owner:command(t.channel_id, "giveaway start", { prize = "**Tea**", duration = "1h 30 minutes", winners = winners })
  return t.next_message(t.channel_id)
end

local function manage(t, name, giveaway)
  return t.owner:command(t.channel_id, "giveaway " .. name, { message = giveaway.id }).content
end

test("only members who have entered and stayed win, and each once", function(t)
  t.enable()
  local giveaway, people = start(t, 1), { t.join("Ada"), t.join("Bob"), t.join("Cem"), t.join("Dan") }
  t.equal(giveaway.embeds[1].description, [[\*\*Tea\*\*]])
  for _, person in ipairs({ people[1], table.unpack(people) }) do
    t.contains(person:click(giveaway, "enter").content, "entered")
  end
  people[3]:click(giveaway, "leave")
  people[4]:delete("/users/@me/guilds/" .. t.guild_id)
  t.contains(manage(t, "reroll", giveaway), "not ended")
  t.advance(5400)
  local winners = t.next_message(t.channel_id).content
  manage(t, "reroll", giveaway)
  winners = winners .. t.next_message(t.channel_id).content
  for index = 1, 2 do t.contains(winners, "Congratulations, <@" .. people[index].id .. ">!") end
  manage(t, "reroll", giveaway)
  t.contains(t.next_message(t.channel_id).content, "Nobody is left")
  local ended = t.owner:get("/channels/" .. t.channel_id .. "/messages/" .. giveaway.id)
  t.equal({ select(2, ended.content:gsub("<@", "")), #(ended.components or {}) }, { 2, 0 })
  t.advance(7 * 86400)
  t.contains(manage(t, "reroll", giveaway), "over a week ago")
end)

test("a deleted giveaway has no winner, and another can end early", function(t)
  t.enable()
  for _, duration in ipairs({ "soon", "0m", "1 month", "1.5h", "366d", ("9"):rep(25) .. "w" }) do
    t.contains(t.owner:command(t.channel_id, "giveaway start", { prize = "Tea", duration = duration }).content, "up to a year")
  end
  local deleted, other = start(t, 1), start(t, 3)
  for _, giveaway in ipairs({ deleted, other }) do t.owner:click(giveaway, "enter") end
  t.owner:delete("/channels/" .. t.channel_id .. "/messages/" .. deleted.id)
  for _, giveaway in ipairs({ deleted, other }) do manage(t, "end", giveaway) end
  t.contains(t.next_message(t.channel_id).content, other.id)
  t.contains(manage(t, "end", other), "already")
end)
