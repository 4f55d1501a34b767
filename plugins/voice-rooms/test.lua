-- A test's people cannot join voice, so test_plugin_voice_rooms.py has the rest.
test("empty channels that it has not made stay", function(t)
  local category = t.channel("Rooms", { type = 4 })
  local lobby = t.channel("Lobby", { type = 2, parent_id = category })
  local other = t.channel("Room 1", { type = 2, parent_id = category })
  t.enable({ lobby = lobby, category = category })
  t.equal(t.owner:get("/channels/" .. lobby).name, "Lobby")
  t.equal(t.owner:get("/channels/" .. other).name, "Room 1")
end)
