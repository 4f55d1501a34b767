# Runs as the only job of test_packages.py's virtual machine, in which the former package is installed.
set -eux
state() { systemctl show flux --value -p "$1"; }
trap 'journalctl -u flux -o cat --no-pager -n 30' EXIT

flux setup --yes --administrator ada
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

: A removal stops the node cleanly, and its Postgres.
dpkg --remove flux-chat >/dev/null
[ "$(state ActiveState)" = inactive ]
[ -z "$(find /proc -maxdepth 1 -user flux)" ]
[ ! -e /var/lib/flux/postgres/data/postmaster.pid ]

dpkg --purge flux-chat >/dev/null
[ -z "$(find /etc -name '*flux*')" ]
echo "All steps hold."
