# A single Flux node. Every key with its default; keys without a value may be omitted.
#
# A variable FLUX_ + the key in capitals, dots as underscores (FLUX_DATABASE_URL), overrides a key;
# options of `flux node run` override both. `flux config check` reads a file without starting a node.

# The node's name, unique in its cluster. Default: the machine's host name. Allowed: 1 to 63 of a-z, 0-9 and -,
# beginning with a letter or digit, or unset.
name:
# Where people and bots connect, HTTP and WebSocket on one port. 0.0.0.0:8080 or [::]:8080 serves every
# interface. Allowed: host:port, with port 0 for any free one.
listen: 127.0.0.1:8080
# Where the other nodes of the cluster connect. With several machines, it must not be 127.0.0.1. Allowed:
# host:port, with port 0 for any free one.
cluster_listen: 127.0.0.1:7400
# The address advertised to other nodes, for use with 0.0.0.0 or port forwarding. Default: cluster_listen.
# Allowed: host:port, with port 0 for any free one, or unset.
cluster_advertise:
# This node's share of the load, relative to the others: one with 2 gets twice as many guilds and people as one
# with 1. Allowed: a whole number from 1 to 100.
cluster_weight: 1
# Keeps the cluster's version from rising after an upgrade, so that you can go back to the previous release. New
# features stay off meanwhile. Allowed: on or off.
hold_cluster_version: off
# Where /metrics, /livez, /readyz and the admin API are served. Only root and the node's user can use that API
# without a token. Allowed: host:port, with port 0 for any free one.
admin_listen: 127.0.0.1:9400
# The directory for keys, files and the private Postgres. It is created if missing. Allowed: a path.
data_dir: data
# The origin by which clients reach the server. It goes into links and the gateway address, and browser requests
# with cookies must come from it. Default: derived from listen and tls. Allowed: an http:// or https:// URL
# without path, query or user, or unset.
public_url:
# The proxies, tunnels and CDNs whose X-Forwarded-For is trusted. Allowed: a list, each an IP address or a range
# such as 10.0.0.0/8.
trusted_proxies: []
# Event loops. Default: one per core, up to 256. Allowed: a whole number from 1 to 256, or unset.
loops:

# Postgres.
database:
  # Which Postgres to use. If unset, the node runs a private one in data_dir. Allowed: a postgres:// URL, or
  # unset.
  url:
  # A file that contains the URL, instead of url. Allowed: a path, or unset.
  url_file:
  # Connections for reads and for changes that are not messages. Default: one for each loop, from 4 to 32, and
  # fewer if Postgres has little room. Allowed: a whole number from 1 to 256, or unset.
  connections:
  # Write-behind lanes; each uses one more connection. Default: 1 for up to two loops, otherwise one for every
  # eight loops, from 2 to 8 as Postgres has room. Allowed: a whole number from 1 to 64, or unset.
  lanes:
  # Accepts a server with fsync or full_page_writes off. Only for storage that makes commits durable by itself,
  # such as Neon's. Elsewhere a power failure can then destroy the database. Allowed: on or off.
  allow_fsync_off: off

# TLS on the client port: by ACME, or from two files that are reloaded when they change.
tls:
  # PEM: certificate and chain. Allowed: a path, or unset.
  cert:
  # PEM: private key. Allowed: a path, or unset.
  key:
  # Lets Linux encrypt the output of TLS 1.3 connections, if the tls kernel module is available. Allowed: on or
  # off.
  kernel: off
  # Where plain HTTP is redirected to HTTPS and ACME challenges are answered. Default: with ACME, port 80 of
  # listen's host. Allowed: host:port, with port 0 for any free one, or unset.
  http_listen:
  acme:
    # Get and renew a certificate for the domain of public_url, and accept the certificate authority's terms.
    # The default of listen becomes [::] with the port of public_url. Allowed: on or off.
    enabled: off
    # The certificate authority's ACME directory. Allowed: an https:// URL.
    directory: https://acme-v02.api.letsencrypt.org/directory
    # PEM: the roots that are trusted for the directory, instead of the system's. Allowed: a path, or unset.
    ca_file:
    # The contact of a new ACME account. Allowed: an email address, or unset.
    email:

# Where uploaded files are stored.
storage:
  # A directory, or an S3-compatible store. Allowed: one of directory, s3.
  kind: directory
  # For kind directory. Default: files in data_dir. Nodes copy missing files from each other. Allowed: a path,
  # or unset.
  directory:
  # Disk space that uploads leave for Postgres. Default: a tenth of the disk, at most 1 GiB. Allowed: a size
  # from 0 B to 1048576 GiB (B, KiB, MiB or GiB), or unset.
  keep_free:
  # How long deleted files stay in the storage, for a point-in-time recovery. They are not served. Allowed: a
  # duration from 0ms to 365d (ms, s, m, h or d).
  erase_delay: 0ms
  # Disk space in data_dir for resized and outside pictures. Allowed: a size from 64 MiB to 64 GiB (B, KiB, MiB
  # or GiB).
  image_cache: 1 GiB
  s3:
    # The endpoint URL, for example https://s3.eu-central-1.amazonaws.com. Allowed: an http:// or https:// URL,
    # or unset.
    endpoint:
    # The bucket. Allowed: a bucket's name, or unset.
    bucket:
    # The region that requests are signed for; auto for R2. Allowed: a region's name.
    region: us-east-1
    # Put the bucket in the path, not in the host name. Allowed: on or off.
    path_style: on
    # The access key's id. Allowed: an access key id, or unset.
    access_key:
    # A file that contains it, instead of access_key. Allowed: a path, or unset.
    access_key_file:
    # The secret key. Allowed: a secret access key, or unset.
    secret_key:
    # A file that contains it, instead of secret_key. Allowed: a path, or unset.
    secret_key_file:

# The master key of the secrets in Postgres.
secrets:
  # The same on every node. Default: derived from identity.json. Allowed: 32 or more random characters, or
  # unset.
  key:
  # A file that contains it, instead of key. Allowed: a path, or unset.
  key_file:
  # Needed for one start after key was changed or removed. Allowed: a former key, or unset.
  previous_key:
  # A file that contains it, instead of previous_key. Allowed: a path, or unset.
  previous_key_file:

# Scheduled and encrypted backups.
backup:
  # Where the continuous backup goes. It needs the private Postgres, pgBackRest and a passphrase. Allowed: an
  # absolute path, or https://HOST/BUCKET with an optional /FOLDER, or unset.
  target:
  # Encrypts the continuous backup. Keep a copy elsewhere. Default: passphrase. Allowed: 12 or more characters,
  # or unset.
  target_passphrase:
  # A file that contains it, instead of target_passphrase. Allowed: a path, or unset.
  target_passphrase_file:
  # Where this node keeps scheduled dumps. If unset, it makes none. Allowed: a path, or unset.
  directory:
  # Raise an alert while the server has no backup. Turn it off if you back up in another way, or want none.
  # Allowed: on or off.
  required: on
  # The time between full backups. The doctor and the alert warn after twice as long. Allowed: a duration from
  # 1m to 31d (ms, s, m, h or d).
  interval: 1d
  # The hour in UTC from which intervals count. Allowed: a whole number from 0 to 23.
  hour: 3
  # How many dumps are kept, and how many intervals of the continuous backup. Allowed: a whole number from 1 to
  # 10000.
  keep: 7
  # Encrypts backups. Keep a copy elsewhere: nothing can be restored without it. Allowed: 12 or more characters,
  # or unset.
  passphrase:
  # A file that contains it, instead of passphrase. Allowed: a path, or unset.
  passphrase_file:
  # How much of Postgres's log may wait for the target. More is dropped, and a full backup follows. Allowed: a
  # size from 64 MiB to 1024 GiB (B, KiB, MiB or GiB).
  queue_limit: 1 GiB
  s3:
    # The region of the target's bucket. Allowed: a region's name.
    region: us-east-1
    # Put the bucket in the path, not in the host name. Allowed: on or off.
    path_style: on
    # The access key's id. Allowed: an access key id, or unset.
    access_key:
    # A file that contains it, instead of access_key. Allowed: a path, or unset.
    access_key_file:
    # The secret key. Allowed: a secret access key, or unset.
    secret_key:
    # A file that contains it, instead of secret_key. Allowed: a path, or unset.
    secret_key_file:

# The web client, which is served at the root of the client port.
web:
  # The build of the web client; it is read once, at startup. Default: ../share/flux/web beside the program, or
  # web/dist of the checkout that the program was built or is run in. Allowed: a path, or unset.
  directory:
  # The name of the installed app. Default: the domain of public_url, or Flux. Allowed: a name, or unset.
  name:
  # The icon of the installed app: a square PNG of 192 to 1024 pixels, up to 1 MiB. Allowed: a path, or unset.
  icon:
  # The accent and the background for people who have not chosen their own. Allowed: two colours of six
  # hexadecimal digits each, as accent/background.
  colors: 2746d0/ffffff

# Communities.
guilds:
  # Who may create guilds. Restricted means administrators and the accounts that they allow. Allowed: one of
  # everyone, restricted.
  creation: everyone
  # How long an owner can restore a deleted guild, channel, thread or role. A change applies to later deletions.
  # Allowed: a duration from 0ms to 7d (ms, s, m, h or d).
  restore_period: 7d

# Channels that visitors read without an account.
public_pages:
  # Whether guilds may publish forums and announcement channels on the web. Allowed: on or off.
  enabled: off

# Voice, camera and screen share.
voice:
  # Opens the media port. Use the same value on all nodes. Allowed: on or off.
  enabled: on
  # The media port, UDP and TCP; 0.0.0.0 includes IPv6. Default: 7402, or a free port if that is taken, on the
  # address of listen. If that is the loopback: on all addresses, but without a public_url only for this
  # machine. Allowed: host:port, with port 0 for any free one, or unset.
  listen:
  # The addresses advertised to clients, for a node behind NAT. A host name is looked up every 10 seconds.
  # Allowed: a list, each an IP address or a host name, with a port if that differs.
  public_addresses: []
  # TURN servers for clients that cannot reach the media port. Allowed: a list, each a URL such as
  # turn:HOST:3478 or turns:HOST:443.
  turn_urls: []
  # coturn's static-auth-secret. Allowed: a secret, or unset.
  turn_secret:
  # A file that contains it, instead of turn_secret. Allowed: a path, or unset.
  turn_secret_file:

# Limits on what one client or one node may use.
limits:
  # Maximum characters (Unicode scalar values) in a message. Allowed: a whole number from 1 to 16000.
  message_length: 2000
  # Maximum size of an uploaded file. Allowed: a size from 1 KiB to 4 GiB (B, KiB, MiB or GiB).
  attachment_size: 25 MiB
  # Events that a session buffers so that its client can resume. Allowed: a whole number from 64 to 1000000.
  replay_events: 4096
  # Bytes that a session buffers so that its client can resume. Allowed: a size from 64 KiB to 1 GiB (B, KiB,
  # MiB or GiB).
  replay_bytes: 8 MiB
  # Total buffer size of all sessions on the node; the oldest events are dropped first. Allowed: a size of at
  # least 1 MiB (B, KiB, MiB or GiB), or 1% to 90% of the machine's memory.
  replay_memory: 10%
  # Unsent bytes at which a slow client is disconnected; it may resume. Allowed: a size from 64 KiB to 256 MiB
  # (B, KiB, MiB or GiB).
  slow_consumer: 2 MiB
  # Total unsent bytes of the node's slow clients; beyond it, some are disconnected and may resume. Allowed: a
  # size of at least 1 MiB (B, KiB, MiB or GiB), or 1% to 90% of the machine's memory.
  send_memory: 5%
  # Idle timeout of HTTP connections. Those of trusted_proxies get at least 920s, so that the proxy closes them
  # first. Allowed: a duration from 5s to 1d (ms, s, m, h or d).
  http_idle: 150s
  # How long a session waits for its client to reconnect, and how long a guest may be without a session.
  # Allowed: a duration from 5s to 1h (ms, s, m, h or d).
  session_resume: 2m
  # Idle time after which a guild, channel or user is unloaded from memory. Allowed: a duration from 1s to 1d
  # (ms, s, m, h or d).
  passivation: 10m

# Tokens / seconds of each bucket, per credential and channel or guild.
rate_limits:
  # Off for load tests and private machines only. Allowed: on or off.
  enabled: on
  # All requests of one credential together. Allowed: tokens/seconds, such as 50/10.
  global: 50/1
  # Sending messages, over REST and over the gateway. Allowed: tokens/seconds, such as 50/10.
  message_create: 50/10
  # Editing and deleting messages. Allowed: tokens/seconds, such as 50/10.
  message_change: 50/10
  # Bulk deletes. Allowed: tokens/seconds, such as 50/10.
  bulk_delete: 5/5
  # Adding and removing reactions. Allowed: tokens/seconds, such as 50/10.
  reaction: 30/5
  # Typing indicators. Allowed: tokens/seconds, such as 50/10.
  typing: 10/5
  # Marking channels as read. Allowed: tokens/seconds, such as 50/10.
  acknowledge: 60/10
  # Changes of guilds, channels, roles and members. Allowed: tokens/seconds, such as 50/10.
  guild_change: 50/10
  # New guilds. Allowed: tokens/seconds, such as 50/10.
  guild_create: 10/60
  # Friend requests. Allowed: tokens/seconds, such as 50/10.
  friend_request: 20/60
  # New applications and bot tokens. Allowed: tokens/seconds, such as 50/10.
  application_create: 20/60
  # Searches. Allowed: tokens/seconds, such as 50/10.
  search: 10/10
  # Messages that one announcement channel publishes. Allowed: tokens/seconds, such as 50/10.
  crosspost: 10/3600
  # Deliveries from GitHub to one webhook, shown or not. Allowed: tokens/seconds, such as 50/10.
  github_delivery: 1000/10
  # Sounds that one person plays in a voice channel, counted by each node. Allowed: tokens/seconds, such as
  # 50/10.
  soundboard: 5/5
  # New accounts, per IP address, except loopback. Allowed: tokens/seconds, such as 50/10.
  register: 10/60
  # Logins, per IP address, except loopback. Allowed: tokens/seconds, such as 50/10.
  login: 20/60
  # Token refreshes and OAuth2 tokens, per IP address, except loopback. Allowed: tokens/seconds, such as 50/10.
  refresh: 60/60
  # Public pages, feeds and sitemaps, per IP address, except loopback. Allowed: tokens/seconds, such as 50/10.
  public_page: 100/10
  # Files of public pages, per IP address, except loopback. Allowed: tokens/seconds, such as 50/10.
  public_file: 300/60
  # Payloads of one gateway connection, heartbeats and sends not counted. Allowed: tokens/seconds, such as
  # 50/10.
  gateway: 120/60
  # Presence changes of one gateway connection. Allowed: tokens/seconds, such as 50/10.
  presence: 5/20

# Accounts. Access tokens expire after 15 minutes, logins after 30 days without use.
auth:
  # Who may create an account: anyone, people with an invite to a guild, approved applicants, or no one.
  # Default: invitation, or open if listen and public_url are both on loopback. Allowed: one of open,
  # invitation, approval, closed, or unset.
  registration:
  homes:
    # People may sign in with their account on another Flux server. auth.registration applies to them. Allowed:
    # on or off.
    enabled: off
    # If it is not empty, only servers in these domains may be their home. Allowed: a list, each a domain such
    # as example.org.
    allowed: []
    # Servers in these domains may not. Allowed: a list, each a domain such as example.org.
    blocked: []
  oidc:
    # An OpenID Connect provider, exactly as in its issuer field. Register public_url/login/oidc there as the
    # redirect URI. Allowed: an https:// URL, or unset.
    issuer:
    # This server's client id at the provider. Allowed: a client id, or unset.
    client_id:
    # The client secret. Unset for a public client. Allowed: a client secret, or unset.
    client_secret:
    # A file that contains it, instead of client_secret. Allowed: a path, or unset.
    client_secret_file:
    # The provider's name on the login button. Allowed: a name.
    name: single sign-on
    # Any user of the provider may create an account, unless auth.registration is approval. Allowed: on or off.
    admit_all: off

# Mail that verifies addresses and resets passwords.
mail:
  # The SMTP server. If unset, no mail is sent. Allowed: a host name, or unset.
  host:
  # Its port. Default: 587 for starttls, 465 for tls, 25 for plain. Allowed: a whole number from 1 to 65535, or
  # unset.
  port:
  # How the connection is encrypted. Allowed: one of starttls, tls, plain.
  security: starttls
  # The sender's address, with or without a name. Allowed: an email address, or unset.
  from:
  # The SMTP username. Allowed: a username, or unset.
  username:
  # Its password. Allowed: a password, or unset.
  password:
  # A file that contains it, instead of password. Allowed: a path, or unset.
  password_file:

# Push notifications.
push:
  # Where push services can reach you. Default: public_url. Allowed: a mailto: or https:// URL, or unset.
  contact:

# The search of the GIF picker.
gifs:
  # Your key at KLIPY. If unset, the picker has only favourites and a guild's own GIFs. Allowed: an API key, or
  # unset.
  api_key:
  # A file that contains it, instead of api_key. Allowed: a path, or unset.
  api_key_file:
  # The URL of KLIPY's API. Allowed: an https:// URL.
  api_url: https://api.klipy.com
  # How strictly KLIPY filters its results. Allowed: one of off, low, medium, high.
  content_filter: medium

# The server that guilds move from by a bot token.
discord:
  # The URL of its API. Allowed: an https:// URL.
  api_url: https://discord.com/api/v10
  # The URL of its pictures. Allowed: an https:// URL.
  cdn_url: https://cdn.discordapp.com

# Requests that the node makes to other servers.
outgoing:
  # Fetch the outside pictures of embeds for their readers. Off: they are links. Allowed: on or off.
  image_proxy: on
  # Private networks that URLs from users (links, bot endpoints, push services) may point to. Allowed: a list,
  # each an IP address or a range such as 10.0.0.0/8.
  allowed_networks: []
  # The proxy for these requests, with an optional username and password. Allowed: an http://, https:// or
  # socks5:// URL, or unset.
  proxy:
  # A file that contains it, instead of proxy. Allowed: a path, or unset.
  proxy_file:
  # Hosts that are reached without the proxy. A domain includes its subdomains. Allowed: a list, each a domain,
  # an IP address or a range.
  no_proxy: [localhost, 127.0.0.0/8, "::1"]

# Link previews.
previews:
  # Whether this node fetches the links in messages. The sites see its address. Allowed: on or off.
  enabled: on
  # The User-Agent of those requests, and of plugins. Allowed: 1 to 256 printable ASCII characters.
  user_agent: "Mozilla/5.0 (compatible; Fluxbot/1.0)"

# Messages that tell administrators of the server's problems.
alerts:
  # The time between two rounds of checks. Three rounds raise an alert. Allowed: a duration from 100ms to 1h
  # (ms, s, m, h or d).
  interval: 1m

# What is written to standard error.
logging:
  # The minimum log level. Allowed: one of trace, debug, info, notice, warning, error, critical.
  level: info
  # Human-readable text, or one JSON object per line. Allowed: one of text, json.
  format: text
  # A request that takes this long is logged, with what it waited for. Allowed: a duration from 1ms to 1h (ms,
  # s, m, h or d).
  slow_request: 1s
