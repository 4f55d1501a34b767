// Node's own fetch, which ignores proxies. The second request reuses the connection.
for (const content of ["from Node", "from Node again"]) {
  const response = await fetch(`https://discord.com/api/v10/channels/${process.env.CHANNEL}/messages`, {
    method: "POST",
    headers: { authorization: `Bot ${process.env.TOKEN}`, "content-type": "application/json" },
    body: JSON.stringify({ content }),
  });
  if (!response.ok) throw new Error(await response.text());
  await response.json();
}
