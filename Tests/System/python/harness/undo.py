"""Previewing and running an undo, and the state of a guild that it must bring back."""
from contextlib import contextmanager
from datetime import UTC, datetime

from harness.client import TIMEOUT, until
from harness.machine import sql


def since_now(person):
    """Selects what somebody does from here on."""
    return {"user_id": person.id, "since": datetime.now(UTC).isoformat()}


def preview(owner, guild, **selection):
    return owner.get(f"/guilds/{guild}/undos/preview", params=selection)


def start(owner, guild, **selection):
    """Starts what a preview shows."""
    bound = {} if "entry_id" in selection else {"until": preview(owner, guild, **selection)["until"]}
    return owner.post(f"/guilds/{guild}/undos", bound | selection)


def ended(owner, guild, id, seconds=TIMEOUT):
    until(lambda: owner.get(f"/guilds/{guild}/undos/{id}?limit=1")["status"] != "running", seconds)
    return owner.get(f"/guilds/{guild}/undos/{id}")


@contextmanager
def before_last_item(cluster, owner, guild, **selection):
    """Starts an undo and gives its id. Its last item waits until the block has ended."""
    pause = f"pause_{guild}"
    sql(cluster.database, f"""CREATE FUNCTION {pause}() RETURNS trigger AS $$ BEGIN NEW.due = NULL; RETURN NEW; END $$ LANGUAGE plpgsql;
        CREATE TRIGGER {pause} BEFORE UPDATE OF finished ON undos FOR EACH ROW
        WHEN (NEW.guild_id = {guild} AND NEW.finished = cardinality(NEW.item_ends) - 1) EXECUTE FUNCTION {pause}()""")
    id = start(owner, guild, **selection)["id"]
    until(lambda: sql(cluster.database, f"SELECT due IS NULL FROM undos WHERE id = {id}") == "t")
    yield id
    sql(cluster.database, f"DROP FUNCTION {pause} CASCADE; UPDATE undos SET due = now() WHERE id = {id}")


def undo(owner, guild, **selection):
    """Returns the preview's items, once the undo has ended exactly as they said."""
    shown = preview(owner, guild, **selection)
    done = ended(owner, guild, start(owner, guild, **selection)["id"])
    assert (done["status"], done["counts"]) == ("finished", shown["counts"]), done
    assert done["items"] == [{key: value for key, value in item.items() if key != "changes"} for item in shown["items"]]
    return shown["items"]


def revealed(session, owner, guild):
    """The channels and threads that a session has been shown since it began."""
    marker = owner.post(f"/guilds/{guild}/roles", {})["id"]
    owner.delete(f"/guilds/{guild}/roles/{marker}")
    session.expect("GUILD_ROLE_DELETE", role_id=marker)
    shown = [event["d"] for event in session.passed if event["t"] in ("CHANNEL_CREATE", "THREAD_CREATE")]
    return {one["id"] for one in shown + [one for event in session.passed if event["t"] == "THREAD_LIST_SYNC" for one in event["d"]["threads"]]}


def comparable(channel):
    """The order of overwrites has no meaning, and the head of a log moves with its owner."""
    overwrites = sorted(channel.get("permission_overwrites", []), key=lambda one: one["id"])
    return {key: value for key, value in channel.items() if key not in ("epoch", "last_seq")} | {"permission_overwrites": overwrites}


def settings_of(owner, guild):
    """The guild with its roles, channels and safety settings."""
    path = f"/guilds/{guild}"
    return {"guild": owner.get(path), "safety": owner.get(f"{path}/safety"), "bans": owner.get(f"{path}/bans"),
            "channels": {one["id"]: comparable(one) for one in owner.get(f"{path}/channels")}}


def members_of(owner, guild):
    """With `settings_of`, this is all that permissions follow from."""
    found, after = {}, 0
    while page := owner.get(f"/guilds/{guild}/members?limit=1000&after={after}"):
        for one in page:
            found[after := one["user"]["id"]] = {key: one.get(key) for key in (
                "nick", "joined_at", "pending", "mute", "deaf", "communication_disabled_until")} | {"roles": sorted(one["roles"])}
    return found
