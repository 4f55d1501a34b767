"""Signing in through the OpenID provider of provider.py."""
from urllib.parse import parse_qsl, urlsplit

import pytest
from harness.provider import Provider
from nodes import free_port


@pytest.fixture
def provider(tmp_path):
    started = Provider(tmp_path, free_port(), "http://flux.localhost")
    started.options += ["--set", "public_url=http://flux.localhost"]
    yield started
    started.stop()


def come_back(who, visit, path="/auth/oidc/start", body=None):
    """Visits the provider. Returns the arguments of the request that finishes the flow."""
    start = who.request("POST", path, body)
    query = dict(parse_qsl(urlsplit(visit(start.json()["url"])).query))
    cookie = start.headers["set-cookie"].split(";")[0]
    return {"path": "/auth/oidc/finish", "body": query | {"return_token": True}, "headers": {"Cookie": cookie}}
