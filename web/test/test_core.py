"""The machinery without its views, against real nodes: what comes, what goes, and what is lost on the way."""

import signal

import pytest
from playwright.sync_api import Page, TimeoutError
from support.people import Person


def settle(person: Person, condition: str) -> None:
    """Waits until an expression is true in the person's page."""
    try:
        person.page.wait_for_function(condition)
    except TimeoutError:
        seen = person.page.evaluate(condition.rsplit(" === ", 1)[0].removesuffix(".length"))
        raise AssertionError(f"{person.name} waits for {condition}, and sees {seen}") from None


def show(page: Page, channel: str) -> None:
    """Does what the view of a guild's channel does."""
    page.evaluate(f"client.watch.add('{channel}', true), client.histories.open('{channel}')")


def contents(channel: str) -> str:
    """An expression for the texts of a channel, as the page has them."""
    return f"client.histories.get('{channel}')?.messages.filter(({{ type }}) => type === 0).map(({{ content }}) => content)"


def committed(channel: str, *writers: Person) -> list[str]:
    """The channel's texts on the server, once it has answered all that these people sent. Pages show a message earlier than that."""
    for person in writers:
        person.until(lambda: person.kept("jobs"), [])
    return [message["content"] for message in writers[0].stored(channel)]


def befriend(ada: Person, lin: Person) -> str:
    """Makes two people friends, and returns the channel of their direct messages."""
    ada.call("POST", "/users/@me/relationships", {"username": lin.name})
    settle(lin, "client.store.relationships.size === 1")
    lin.call("PUT", f"/users/@me/relationships/{ada.page.evaluate('client.store.me.get().id')}", {})
    settle(ada, "[...client.store.relationships.values()].some(({ type }) => type === 1)")
    peer = lin.page.evaluate("client.store.me.get().id")
    return ada.call("POST", "/users/@me/channels", {"recipient_id": peer})["id"]


@pytest.mark.gate
def test_a_conversation_survives_its_nodes(cluster, people):
    ada = people("ada", cluster.nodes[0], bare=True)
    lin = people("lin", cluster.nodes[1], bare=True)
    for person in (ada, lin):
        person.register()
        settle(person, "client.phase.get() === 'in'")
    channel = befriend(ada, lin)
    write = f"(text) => client.outbox.send('{channel}', {{ content: text, files: [] }})"
    ada.page.evaluate(write, "one")
    for person in (ada, lin):
        # To the other one it shows with its first message.
        settle(person, f"client.store.channels.get('{channel}') !== undefined")
        person.page.evaluate(f"client.histories.open('{channel}')")
    settle(lin, f"{contents(channel)}?.join() === 'one'")
    lin.until(lambda: lin.page.evaluate("client.store.unread('direct')"), {"unread": True, "mentions": 1})
    lin.page.evaluate(f"client.histories.markRead('{channel}', client.histories.get('{channel}').messages[0].id)")
    settle(ada, f"client.store.receipts('{channel}').size === 1")

    # The node of one is killed while both write; the balancer leads to another.
    for text in ("two", "three"):
        ada.page.evaluate(write, text)
        lin.page.evaluate(write, f"{text} too")
    cluster.nodes[0].end(signal.SIGKILL)
    ada.line.lead_to(cluster.nodes[2].client)
    for text in ("four", "five"):
        ada.page.evaluate(write, text)
        lin.page.evaluate(write, f"{text} too")
    for person in (ada, lin):
        settle(person, f"client.outbox.pending('{channel}').length === 0")
        settle(person, f"{contents(channel)}.length === 9")
    told = committed(channel, ada, lin)
    assert [text for text in told if not text.endswith("too")] == ["one", "two", "three", "four", "five"]
    assert [text for text in told if text.endswith("too")] == ["two too", "three too", "four too", "five too"]
    for person in (ada, lin):
        person.until(lambda: person.page.evaluate(contents(channel)), told)


@pytest.mark.gate
def test_a_line_that_breaks_and_stands_loses_nothing(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    lin = people("lin", server.nodes[-1], bare=True)
    ada.register()
    lin.register()
    settle(ada, "client.phase.get() === 'in'")
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    settle(ada, f"client.store.channelsOf('{guild}').length > 0")
    channel = ada.page.evaluate(f"client.store.channelsOf('{guild}')[0].id")
    show(ada.page, channel)
    code = ada.call("POST", f"/channels/{channel}/invites", {})["code"]
    lin.call("POST", f"/invites/{code}", {})
    write = f"(text) => client.outbox.send('{channel}', {{ content: text, files: [] }})"

    ada.line.cut()
    settle(ada, "client.connection.get().state !== 'open'")
    ada.page.evaluate(write, "while it was cut")
    assert ada.page.evaluate(f"client.outbox.pending('{channel}')[0].state") == "waits"
    ada.line.mend()
    settle(ada, f"{contents(channel)}?.join() === 'while it was cut'")

    # The line stands while the laptop sleeps: who looks at the page again has a new one within seconds, not at the next heartbeat.
    look = """(hidden) => {
        Object.defineProperty(document, "hidden", { configurable: true, value: hidden });
        document.dispatchEvent(new Event("visibilitychange"));
    }"""
    ada.page.evaluate(look, True)
    ada.line.stall()
    ada.page.evaluate(write, "while it stood")
    lin.call("POST", f"/channels/{channel}/messages", {"content": "meanwhile"})
    ada.page.evaluate(look, False)
    settle(ada, "client.connection.get().state !== 'open'")
    ada.line.flow()
    settle(ada, f"{contents(channel)}.length === 3")
    settle(ada, f"client.outbox.pending('{channel}').length === 0")
    assert sorted(ada.page.evaluate(contents(channel))) == ["meanwhile", "while it stood", "while it was cut"]
    assert len(committed(channel, ada)) == 3


@pytest.mark.gate
def test_files_reactions_and_edits(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    ada.register()
    settle(ada, "client.phase.get() === 'in'")
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    settle(ada, f"client.store.channelsOf('{guild}').length > 0")
    channel = ada.page.evaluate(f"client.store.channelsOf('{guild}')[0].id")
    show(ada.page, channel)
    ada.page.evaluate(
        f"""() => client.outbox.send('{channel}', {{
            content: "with a file", files: [{{ file: new File(["hello"], "a b.txt", {{ type: "text/plain" }}) }}],
        }})"""
    )
    last = f"client.histories.get('{channel}')?.messages.at(-1)"
    settle(ada, f"{last}?.attachments.length === 1")
    assert committed(channel, ada) == ["with a file"]
    assert ada.page.evaluate(f"fetch({last}.attachments[0].url).then((answer) => answer.text())") == "hello"
    assert ada.page.evaluate(f"client.outbox.react({last}, '👍', true), {last}.reactions[0].me") is True, "it shows at once"
    ada.page.evaluate(f"client.outbox.edit({last}, 'changed')")
    ada.until(lambda: ada.stored(channel)[0]["content"], "changed")
    assert [reaction["count"] for reaction in ada.stored(channel)[0]["reactions"]] == [1]
    settle(ada, f"[{last}.content, {last}.reactions?.[0].count].join() === 'changed,1'")
    ada.page.evaluate(f"client.outbox.remove({last})")
    settle(ada, f"{contents(channel)}.length === 0")
    # A file that is too large is refused without the server.
    too_large = f"""() => client.outbox.send('{channel}', {{
        content: "", files: [{{ file: new File([new Uint8Array(26 << 20)], "large") }}],
    }})"""
    ada.page.evaluate(too_large)
    assert ada.page.evaluate(f"client.outbox.pending('{channel}')[0].error.status") == 413


@pytest.mark.gate
def test_two_tabs_are_one_person(server, people):
    ada = people("ada", server.nodes[0], bare=True)
    ada.register()
    settle(ada, "client.phase.get() === 'in'")
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    settle(ada, f"client.store.channelsOf('{guild}').length > 0")
    channel = ada.page.evaluate(f"client.store.channelsOf('{guild}')[0].id")
    other = ada.tab()
    other.wait_for_function("client.connection.get().state === 'open'")
    for page in (ada.page, other):
        show(page, channel)
    # Both have to renew their access at once, and the refresh token is good for one of them.
    renew = "localStorage.setItem('flux.login', JSON.stringify({ ...JSON.parse(localStorage['flux.login']), until: 0 }))"
    ada.page.evaluate(renew)
    for page in (ada.page, other):
        page.evaluate("void Promise.all([1, 2, 3].map(() => client.api.get('/users/@me')))")
    for index in range(5):
        for name, page in (("a", ada.page), ("b", other)):
            page.evaluate(f"client.outbox.send('{channel}', {{ content: '{name}{index}', files: [] }})")
    for page in (ada.page, other):
        page.wait_for_function(f"{contents(channel)}.length === 10")
        page.wait_for_function(f"client.outbox.pending('{channel}').length === 0")
    told = committed(channel, ada)
    for page in (ada.page, other):
        ada.until(lambda: page.evaluate(contents(channel)), told)
    assert [text for text in told if text[0] == "a"] == [f"a{index}" for index in range(5)]
    # Who leaves in one tab leaves in all.
    ada.page.evaluate("client.logOut()")
    other.wait_for_function("client.phase.get() === 'out'")
