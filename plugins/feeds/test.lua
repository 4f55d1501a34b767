local function rss(...)
  local items = ""
  for _, title in ipairs({ ... }) do
    items = items .. ("<item><title>%s</title><link>/%s</link></item>"):format(title, title)
  end
  return "<rss><channel><title>News</title>" .. items .. "</channel></rss>"
end

test("posts the newest article, and then each new one once", function(t)
  local function check(text)
    t.serve("/feed.xml", text)
    t.advance(600)
  end
  t.enable({ feeds = { { url = t.serve("/feed.xml", rss("b", "a")), channel = t.channel_id } } })
  t.equal(t.next_message(t.channel_id).content, "**b**\n" .. t.serve("/b", "The article"))
  check(rss("d", "c", "c", "b"))
  t.contains(t.next_message(t.channel_id).content, "**c**")
  t.contains(t.next_message(t.channel_id).content, "**d**")
  check("<html><body>Down for maintenance</body></html>")
  t.contains(t.wait(function() return t.log()[1] end).message, "not an RSS or Atom feed")
  check(rss("e", "d", "a"))
  t.contains(t.next_message(t.channel_id).content, "**e**")
end)
