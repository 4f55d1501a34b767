---@meta

---@class flux.TestPerson
---@field id string
---@field send fun(self, channel_id: string, message: string|table): table
---@field react fun(self, message: table, emoji: string)
---@field unreact fun(self, message: table, emoji: string)
---@field command fun(self, channel_id: string, name: string, options?: table): table Returns the reply.
---@field click fun(self, message: table, custom_id: string, values?: string[]): table Returns the reply.
---@field submit fun(self, modal: table, values: table): table Returns the reply.
---@field has_role fun(self, role_id: string): boolean
---@field get fun(self, path: string): any
---@field post fun(self, path: string, body?: table): any
---@field put fun(self, path: string, body?: table): any
---@field patch fun(self, path: string, body?: table): any
---@field delete fun(self, path: string, body?: table): any
---@field request fun(self, method: string, path: string, body?: table): integer, any

---@class flux.Test
---@field guild_id string
---@field channel_id string The guild's first text channel.
---@field bot_id string Set by `enable`.
---@field owner flux.TestPerson
---@field enable fun(settings?: table) Turns the plugin on, or saves new settings.
---@field channel fun(name: string, fields?: table): string Creates a channel, and returns its id.
---@field role fun(name: string, fields?: table): string Creates a role, and returns its id.
---@field join fun(name: string): flux.TestPerson A new person joins the guild.
---@field next_message fun(channel_id: string, reader?: flux.TestPerson): table Waits for the plugin's next message.
---@field wait fun(condition: function, what?: string): any Calls a function until it returns a true value.
---@field advance fun(seconds: number) Brings the plugin's timers nearer, and waits for those that are due.
---@field serve fun(path: string, text: string): string Returns a URL at which the plugin can fetch the text.
---@field request fun(request?: table): integer, string Sends `{method, query, headers, body}` to the plugin's address.
---@field log fun(): { level: "info"|"error", message: string, count: integer }[]
---@field equal fun(actual: any, expected: any) Compares tables by their content.
---@field contains fun(text: string, part: string)

---Declares a test in test.lua. It runs in a new guild.
---@param name string
---@param body fun(t: flux.Test)
function test(name, body) end
