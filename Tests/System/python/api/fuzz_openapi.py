"""Sends schemathesis's valid and invalid requests to every operation of the OpenAPI document. `scripts/fuzz-api` runs it."""
import base64
import itertools
import os
import random
import re
import threading
import time
from collections import Counter
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
import hypothesis
import pytest
import schemathesis
from harness.client import Client
from schemathesis import checks

HTTP = httpx.Client(trust_env=False, headers={"X-Flux-Admin": "1"})
CHECKS = ["not_a_server_error", "status_code_conformance", "content_type_conformance", "response_schema_conformance"]
# The node calls the addresses in these fields, so they never get a generated one. Slack's `payload` may hold a whole body.
CALLED = {"avatar_url", "icon_url", "endpoint", "interactions_endpoint_url", "payload"}
# Generated bodies of these operations nearly always break some rule between fields. So half are a valid body with one generated field.
VALID = {
    "send_message": {"content": "Hello"}, "send_webhooks_message_or_follow_up": {"content": "Hello"},
    "create_global_command": {"name": "ping", "description": "Ping"}, "create_guild_command": {"name": "ping", "description": "Ping"},
}
SETTINGS = hypothesis.settings(max_examples=10, deadline=None, database=None, phases=[hypothesis.Phase.generate],
                               suppress_health_check=list(hypothesis.HealthCheck))


class World:
    """An administrator's guild with one of everything, because generated ids would only ever meet 404."""

    def __init__(self, node):
        owner, member = Client(node.url).register(), Client(node.url).register()
        HTTP.patch(f"{node.admin_url}/admin/v1/users/{owner.id}", json={"administrator": True}).raise_for_status()
        guild = owner.post("/guilds", {"name": "Club"})["id"]
        channel = owner.get(f"/guilds/{guild}/channels")[0]["id"]
        owner.invite(member, channel)
        bot = owner.make_bot(guild)
        hook = owner.post(f"/channels/{channel}/webhooks", {"name": "Hook"})
        picture = base64.b64encode(HTTP.get(f"{node.url}/embed/avatars/0.png").content).decode()
        command = {"name": "ping", "description": "Ping"}
        rule = {"name": "Rule", "event_type": 1, "trigger_type": 5, "actions": [{"type": 1}]}
        poll = {"question": {"text": "Well?"}, "answers": [{"poll_media": {"text": "Yes"}}]}

        def made(path, body, author=owner):
            return lambda: author.post(path, body)["id"]

        messages = f"/channels/{channel}/messages"
        self.tokens = {"person": owner.token, "bot": bot.token}
        # Values by the name of a parameter. A pair names a part of the path too, and wins. A function runs at first use.
        self.values = {
            "guild": guild, "channel": channel, "user": member.id, "recipient": member.id, "overwrite": guild, "application": bot.id,
            "client": bot.id, "webhook": hook["id"], "token": hook["token"], "answer": 1, "image": f"data:image/png;base64,{picture}",
            "code": lambda: owner.post(f"/channels/{channel}/invites", {})["code"],
            "message": made(messages, {"content": "Hello"}),
            "role": made(f"/guilds/{guild}/roles", {}),
            "rule": made(f"/guilds/{guild}/auto-moderation/rules", rule),
            "report": made(f"/users/{member.id}/reports", {"category": "spam", "guild_id": guild}),
            "command": made(f"/applications/{bot.id}/commands", command),
            ("command", "/guilds/"): made(f"/applications/{bot.id}/guilds/{guild}/commands", command),
            ("emoji", "/emojis"): made(f"/guilds/{guild}/emojis", {"name": "wave", "image": f"data:image/png;base64,{picture}"}),
            ("emoji", "{application}/emojis"):
                made(f"/applications/{bot.id}/emojis", {"name": "wave", "image": f"data:image/png;base64,{picture}"}),
            ("emoji", "/reactions"): "%F0%9F%91%8D",
            ("message", "/polls/"): made(messages, {"poll": poll}),
            ("message", "/reports"): made(messages, {"content": "Spam"}, member),
            ("message", "/webhooks/"): made(f"/webhooks/{hook['id']}/{hook['token']}?wait=1", {"content": "Hello"}),
            ("channel", "/thread-members"): made(f"/channels/{channel}/threads", {"name": "Thread", "type": 11}),
        }

    def real_values(self, path):
        """The values that fit an operation's path."""
        keys = {key: key for key, value in self.values.items() if isinstance(key, str) and (f"{{{key}}}" in path or not callable(value))}
        keys |= {key[0]: key for key in self.values if isinstance(key, tuple) and key[1] in path}
        for key in keys.values():
            if callable(self.values[key]):
                self.values[key] = self.values[key]()
        return {name: self.values[key] for name, key in keys.items()}


@pytest.fixture
def own_address():
    """A server that refuses every request."""
    class Quiet(BaseHTTPRequestHandler):
        def log_message(self, *_):
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Quiet) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def cases_of(operation, seed):
    cases = []
    for mode in schemathesis.GenerationMode:
        @hypothesis.seed(seed)
        @SETTINGS
        @hypothesis.given(operation.as_strategy(generation_mode=mode))
        def collect(case):
            cases.append(case)

        try:
            collect()
        except (hypothesis.errors.Unsatisfiable, schemathesis.core.control.SkipTest):
            # An operation without input has no invalid request.
            assert cases, f"no valid request for {operation.label}"
    return cases


def adapt(case, real, own_address):
    for part in (case.path_parameters, case.query, case.body):
        for key, value in part.items() if isinstance(part, dict) else ():
            if key in CALLED and isinstance(value, str):
                part[key] = own_address
            elif str(key).removesuffix("_id") in real and value not in ("@me", "%40me"):
                part[key] = real[key.removesuffix("_id")]


def test_no_server_error_and_no_answer_outside_the_schema(own_cluster, own_address, discord):
    node = own_cluster(1, *discord.options).nodes[0]
    document = Client(node.url).get("/openapi.json")
    schemathesis.openapi.from_dict(document).validate()
    for item in document["paths"].values():
        for described in item.values():
            # `adapt` does not look into a form's JSON.
            described.get("requestBody", {}).get("content", {}).pop("multipart/form-data", None)
    schema = schemathesis.openapi.from_dict(document)
    schema.config.generation.update(with_security_parameters=False)
    operations = [result.ok() for result in schema.get_all_operations() if re.search(os.environ["FUZZ_OPERATIONS"], result.ok().label)]
    seed = int(os.environ.get("FLUX_SEED") or random.randrange(1 << 32))
    chance = random.Random(seed)
    print(f"FLUX_SEED={seed}")
    end = time.monotonic() + 60 * float(os.environ["FUZZ_MINUTES"])
    statuses, succeeded, faults, world = Counter(), set(), {}, None

    for turn, operation in enumerate(itertools.cycle(operations)):
        if turn >= len(operations) and time.monotonic() > end:
            break
        world = world or World(node)
        real = world.real_values(operation.path)
        token = world.tokens["bot" if operation.definition.raw["security"] == [{"bot": []}] else "person"]
        for index, case in enumerate(cases_of(operation, seed + turn)):
            if (valid := VALID.get(operation.definition.raw["operationId"])) and index % 2 and isinstance(case.body, dict):
                case.body = valid | dict(chance.sample(list(case.body.items()), min(1, len(case.body))))
                case.query = {"wait": "true"}
            adapt(case, real if index % 5 < 4 else {}, own_address)
            answer = case.call(base_url=f"{node.url}/api/v10", headers={"Authorization": token}, timeout=30)
            statuses[answer.status_code] += 1
            if answer.status_code < 300:
                succeeded.add(operation.label)
                # The change may have taken something away that the next operation needs.
                world = world if operation.method.upper() == "GET" else None
            try:
                case.validate_response(answer, checks=[getattr(checks, name) for name in CHECKS])
            except schemathesis.errors.FailureGroup as group:
                if operation.label not in faults:
                    faults[operation.label] = "; ".join(f"{one.title}: {one.message[:300]}" for one in group.exceptions)
                    print(f"\n{operation.method} {answer.request.path_url} {case.body!a:.500}\n{answer.status_code} {faults[operation.label]}")

    print(f"{statuses.total()} requests by status: {dict(sorted(statuses.items()))}")
    print(f"{len(succeeded)} of {len(operations)} operations succeeded; not:", [one.label for one in operations if one.label not in succeeded])
    assert not faults, list(faults)
