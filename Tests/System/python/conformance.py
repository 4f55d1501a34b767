"""A pytest plugin (`-p conformance`) that checks every successful answer which a scenario gets against the node's OpenAPI document."""
import re

import pytest
from jsonschema import Draft202012Validator
from jsonschema.exceptions import best_match

document = {}


def fault(answer):
    """Says how an answer differs from the document; None if it does not."""
    method, path = answer.request.method.lower(), answer.url.path.removeprefix("/api/v10")
    routes = [route for route, item in document["paths"].items() if method in item and re.fullmatch(re.sub(r"{\w+}", "[^/]+", route), path)]
    if not routes or not answer.is_success:
        return None
    # A literal segment wins over a captured one, and sorts before its brace.
    route = min(routes)
    described = document["paths"][route][method].get("responses", {}).get(str(answer.status_code))
    if described is None:
        return f"{method} {route}: status {answer.status_code}"
    if content := described.get("content", {}).get("application/json"):
        validator = Draft202012Validator({**content["schema"], "components": document["components"]})
        if error := best_match(validator.iter_errors(answer.json())):
            return f"{method} {route}: {error.json_path}: {error.message}"
    return None


@pytest.fixture(autouse=True)
def checked_answers(monkeypatch):
    # A plugin loads before conftest.py, which has to be the first to import the harness.
    from harness.client import Client

    request, faults = Client.request, set()

    def checked(client, *arguments, **options):
        if not document:
            document.update(request(client, "GET", "/openapi.json").json())
        answer = request(client, *arguments, **options)
        faults.add(fault(answer))
        return answer

    monkeypatch.setattr(Client, "request", checked)
    yield
    if found := faults - {None}:
        pytest.fail("\n".join(sorted(found)), pytrace=False)
