std = "lua54"
read_globals = { "flux" }
not_globals = { "io", "os", "debug", "coroutine", "load", "loadfile", "dofile", "collectgarbage" }
max_line_length = 130
files["**/test.lua"] = { read_globals = { "test" } }
