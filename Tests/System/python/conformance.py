"""A pytest plugin (`-p conformance`) that checks every successful response which a test gets against the node's OpenAPI document."""
import json
import re
from functools import cache
from urllib.parse import quote

import pytest
from jsonschema_rs import Draft202012Validator, Registry, ValidationError

document = {}


@cache
def routes(method):
    """A literal segment wins over a captured one, and sorts before its brace."""
    return [(route, re.compile(re.sub(r"{\w+}", "[^/]+", route))) for route, item in sorted(document["paths"].items()) if method in item]


@cache
def registry():
    return Registry([("urn:openapi", document)])


@cache
def validator(method, route, status):
    pointer = quote(f"/paths/{route.replace('/', '~1')}/{method}/responses/{status}/content/application~1json/schema")
    return Draft202012Validator({"$ref": f"urn:openapi#{pointer}"}, registry=registry())


def fault(method, path, status, body):
    """Says how a response differs from the document; None if it does not."""
    route = next((route for route, pattern in routes(method) if pattern.fullmatch(path)), None)
    if route is None:
        return None
    described = document["paths"][route][method].get("responses", {}).get(str(status))
    if described is None:
        return f"{method} {route}: status {status}"
    if described.get("content", {}).get("application/json"):
        try:
            validator(method, route, status).validate(json.loads(body))
        except ValidationError as error:
            return f"{method} {route}: {error.instance_path}: {error.message[:300]}"
    return None


@pytest.fixture(autouse=True)
def checked_responses(monkeypatch, request):
    """They are checked after the test, so that its timing stays the same."""
    # A plugin loads before conftest.py, which has to be the first to import the harness.
    from harness.client import Client

    send, responses = Client.request, set()

    def recorded(client, *arguments, **options):
        response = send(client, *arguments, **options)
        if response.is_success:
            if not document:
                document.update(send(Client(client.url), "GET", "/openapi.json").raise_for_status().json())
            path = response.url.raw_path.decode().partition("?")[0].removeprefix("/api/v10")
            responses.add((response.request.method.lower(), path, response.status_code, response.content))
        return response

    # The nodes of these may be of another version, or count requests.
    if not any(map(request.node.get_closest_marker, ["standalone", "isolated"])):
        monkeypatch.setattr(Client, "request", recorded)
    yield responses
    # A copy, because a thread of the test may still add to it.
    if found := {fault(*response) for response in responses.copy()} - {None}:
        pytest.fail("\n".join(sorted(found)), pytrace=False)
