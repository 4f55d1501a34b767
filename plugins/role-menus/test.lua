test("a button gives and removes its role", function(t)
  local red, blue, ada = t.role("Red"), t.role(("é"):rep(100)), t.join("Ada")
  local roles = { { role = red, emoji = "🔴" }, { role = blue }, { role = red } }
  t.enable({ menus = { { channel = t.channel_id, roles = roles, single = true } } })
  local menu = t.next_message(t.channel_id)
  local buttons = menu.components[1].components
  t.equal({ #buttons, buttons[1].label, buttons[1].emoji.name, buttons[2].label }, { 2, "Red", "🔴", ("é"):rep(80) })
  t.contains(ada:click(menu, buttons[1].custom_id).content, "You now have")
  assert(ada:has_role(red))
  ada:click(menu, buttons[2].custom_id)
  assert(ada:has_role(blue) and not ada:has_role(red))
  t.contains(ada:click(menu, buttons[2].custom_id).content, "You no longer have")
  assert(not ada:has_role(blue))

  t.owner:delete("/guilds/" .. t.guild_id .. "/roles/" .. red)
  t.contains(ada:click(menu, buttons[1].custom_id).content, "I cannot change")
  t.contains(t.wait(function() return t.log()[1] end).message, "menu 1")
end)

test("saving edits a menu, posts a deleted one again, and moves it", function(t)
  local first, second, roles = t.channel("first"), t.channel("second"), {}
  for number = 1, 6 do roles[number] = { role = t.role("Team " .. number) } end
  local function save(channel, message) t.enable({ menus = { { channel = channel, message = message, roles = roles } } }) end
  local function path_of(message) return "/channels/" .. first .. "/messages/" .. message.id end
  save(first, "Old")
  local menu = t.next_message(first)
  t.equal(#menu.components, 2)
  save(first, "New")
  t.wait(function() return t.owner:get(path_of(menu)).content == "New" end)
  t.owner:delete(path_of(menu))
  save(first, "New")
  menu = t.next_message(first)
  save(second, "Moved")
  t.equal(t.next_message(second).content, "Moved")
  t.wait(function() return t.owner:request("GET", path_of(menu)) == 404 end)
end)
