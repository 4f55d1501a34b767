-- Compares who can read two channels. It goes by their permissions, so the answer holds whichever roles a member gets.
local VIEW_CHANNEL <const>, READ_MESSAGE_HISTORY <const> = 1 << 10, 1 << 16

local function has(permissions, bit) return math.tointeger(tonumber(permissions)) & bit ~= 0 end

-- What a channel says about each role and member: 1 allows, -1 denies. For @everyone, its role's permissions count too.
local function rules(channel, bit, everyone)
  local found = { [everyone.id] = has(everyone.permissions, bit) and 1 or 0 }
  for _, overwrite in ipairs(channel.permission_overwrites) do
    if has(overwrite.deny, bit) then found[overwrite.id] = -1 end
    if has(overwrite.allow, bit) then found[overwrite.id] = 1 end
  end
  return found
end

local function is_open(source, everyone)
  for _, rule in pairs(source) do
    if rule < 0 then return false end
  end
  return source[everyone.id] == 1
end

-- Returns a function that says whether everybody who can read a board can read a source.
return function()
  local channels, ignored, everyone = {}, { [flux.bot_id] = true }, nil
  for _, channel in ipairs(flux.get("/guilds/" .. flux.guild_id .. "/channels")) do channels[channel.id] = channel end
  for _, role in ipairs(flux.get("/guilds/" .. flux.guild_id .. "/roles")) do
    if role.id == flux.guild_id then everyone = role end
    if role.tags and role.tags.bot_id == flux.bot_id then ignored[role.id] = true end
  end
  return function(board_id, source_id)
    local board, source = channels[board_id], channels[source_id]
    if not board or not source or board.publication or source.nsfw and not board.nsfw then return false end
    for _, bit in ipairs({ VIEW_CHANNEL, READ_MESSAGE_HISTORY }) do
      local of_board, of_source = rules(board, bit, everyone), rules(source, bit, everyone)
      for _, named in ipairs(is_open(of_source, everyone) and {} or { of_board, of_source }) do
        for id in pairs(named) do
          if not ignored[id] and (of_source[id] or 0) < (of_board[id] or 0) then return false end
        end
      end
    end
    return true
  end
end
