# Runs as the only job of test_packages.py's virtual machine, in which the former package is installed.
set -eux
state() { systemctl show flux --value -p "$1"; }
trap 'journalctl -u flux -o cat --no-pager -n 30' EXIT

flux setup --yes --administrator ada >/setup.txt
former=$(state MainPID)
# On all addresses, as behind a proxy. The node then has to ask for them.
echo "voice: {listen: '0.0.0.0:7402'}" >>/etc/flux/node.yaml

: An upgrade restarts the node on the new program, with its data.
dpkg -i /new.deb >/dev/null
[ "$(state ActiveState) $(state NRestarts)" = "active 0" ]
[ "$(state MainPID)" != "$former" ]
[ "/proc/$(state MainPID)/exe" -ef /usr/bin/flux ]
[ "$(stat -c %U "/proc/$(state MainPID)")" = flux ]
flux admin user show ada

: The unit lets voice open port 7402, which is 1CEA in these tables.
cat /proc/net/udp* | grep :1CEA
cat /proc/net/tcp* | grep :1CEA

: The unit lets a worker confine itself and check a plugin.
flux plugin install /usr/share/doc/flux-chat/plugins/greeting

: A plugin answers, also after the kernel has killed its worker for lack of memory.
# The trace would show the password.
set +x
token=
api() { curl -sS --fail-with-body -X "$1" "127.0.0.1:8080/api/v10$2" -H "Authorization: $token" ${3:+--json "$3"}; }
eventually() { for _ in $(seq 120); do "$@" && return; sleep 1; done; echo "Timed out: $*"; false; }
answers() {
    asked=$(api POST "/channels/$channel/messages" '{"content": "ping"}' | jq -r .id)
    eventually has_answer
}
has_answer() { api GET "/channels/$channel/messages?after=$asked" | grep -q pong; }
password=$(grep -oP 'with the password \K\S+' /setup.txt)
token=$(api POST /auth/login "{\"login\": \"ada\", \"password\": \"$password\", \"return_token\": true}" | jq -r .token)
guild=$(api POST /guilds '{"name": "Club"}' | jq -r .id)
channel=$(api POST "/guilds/$guild/channels" '{"name": "talk"}' | jq -r .id)
api PATCH "/guilds/$guild/plugins/custom-commands" \
    '{"enabled": true, "settings": {"commands": [{"trigger": "ping", "response": "pong"}]}}' >/dev/null
eventually pgrep -x flux-plugin
answers
worker=$(pgrep -x flux-plugin)
echo f >/proc/sysrq-trigger
eventually [ ! -e "/proc/$worker" ]
answers
set -x
[ "$(state ActiveState) $(state NRestarts)" = "active 0" ]

: A removal stops the node cleanly, and its Postgres.
dpkg --remove flux-chat >/dev/null
[ "$(state ActiveState)" = inactive ]
[ -z "$(find /proc -maxdepth 1 -user flux)" ]
[ ! -e /var/lib/flux/postgres/data/postmaster.pid ]

dpkg --purge flux-chat >/dev/null
[ -z "$(find /etc -name '*flux*')" ]
echo "All steps hold."
