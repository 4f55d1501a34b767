"""The media port of a machine whose addresses change. Each test runs in namespaces of its own, with its own links and hosts file."""
import json
import os
import socket
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
from harness.client import Client, until
from harness.udp_bot import UDPBot
from harness.voice import Talker, VoiceSocket
from nodes import Cluster

pytestmark = [pytest.mark.long, pytest.mark.skipif(os.geteuid() != 0, reason="changing a namespace's addresses needs root")]


def ip(words):
    subprocess.run(["ip", *words.split()], check=True)


def start(stack, *settings):
    cluster = Cluster(1, [word for one in settings for word in ("--set", one)], program=os.environ["FLUX"], standalone=True)
    stack.callback(cluster.stop)
    [node] = cluster.nodes
    owner = Client(node.url).register()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    return node, owner, guild, owner.post(f"/guilds/{guild}/channels", {"name": "room", "type": 2})["id"]


def told(node):
    return json.loads((node.data / "node.json").read_text())["voice"]


def a_name_is_followed(stack, hosts):
    node, owner, guild, channel = start(stack, "voice.listen=0.0.0.0:7402", "voice.public_addresses=home.test:7500")
    until(lambda: "has no address" in node.log.read_text())
    for address in "10.77.0.7", "10.77.0.8":
        hosts.write_text(f"{address} home.test\n")
        until(lambda: told(node) == [f"{address}:7500"])
        ready = VoiceSocket(Talker(owner, guild).join(channel)).expect(2)["d"]
        assert (ready["ip"], ready["port"]) == (address, 7500)
    # A name server that is down changes nothing.
    hosts.write_text("")
    until(lambda: node.log.read_text().count("has no address") == 2)
    assert told(node) == ["10.77.0.8:7500"]


def the_port_follows_the_machine(stack, _):
    node, owner, guild, channel = start(stack, "voice.listen=0.0.0.0:0")
    port = stack.enter_context(UDPBot(owner, guild, channel)).ready["port"]
    ip("address del 10.77.0.1/32 dev near")
    ip("address add 10.77.0.2/32 dev near")
    until(lambda: told(node) == [f"10.77.0.2:{port}"])
    speaker, listener = (stack.enter_context(UDPBot(owner.make_bot(guild, 0), guild, channel)) for _ in range(2))
    speaker.send(b"moved")
    assert (speaker.ready["ip"], listener.receive()[1]) == ("10.77.0.2", b"moved")


def a_first_start_serves_only_this_machine(stack, _):
    node, owner, guild, channel = start(stack)
    assert told(node) == ["127.0.0.1:7402", "10.77.0.1:7402"]
    ssrc = VoiceSocket(Talker(owner, guild).join(channel)).expect(2)["d"]["ssrc"]
    # A route makes these addresses local, although no link has them. They stand for other machines.
    ip("route add local 10.88.0.0/24 dev lo")
    own, stranger = (stack.enter_context(socket.socket(type=socket.SOCK_DGRAM)) for _ in range(2))
    # The later question would replace the earlier one.
    for udp, address in (own, "10.77.0.1"), (stranger, "10.88.0.5"):
        udp.bind((address, 0))
        udp.sendto(b"\0\1\0\x46" + ssrc.to_bytes(4) + bytes(66), ("10.77.0.1", 7402))
    own.settimeout(30)
    assert own.recv(2048)[8:17] == b"10.77.0.1"
    with pytest.raises(BlockingIOError):
        stranger.recv(2048, socket.MSG_DONTWAIT)


@pytest.mark.parametrize("scene", [a_name_is_followed, the_port_follows_the_machine, a_first_start_serves_only_this_machine])
def test_in_a_namespace(scene, tmp_path):
    (hosts := tmp_path / "hosts").touch()
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    subprocess.run(["unshare", "--net", "--mount", sys.executable, "-B", __file__, scene.__name__, hosts], env=environment, check=True)


if __name__ == "__main__":
    subprocess.run(["mount", "--bind", sys.argv[2], "/etc/hosts"], check=True)
    for command in "link add near type veth peer name far", "address add 10.77.0.1/32 dev near", *(f"link set {one} up" for one in ("lo", "near", "far")):
        ip(command)
    Cluster.media_listen = None
    with ExitStack() as cleanup:
        globals()[sys.argv[1]](cleanup, Path(sys.argv[2]))
    # The gateway's clients have threads that would keep the process.
    os._exit(0)
