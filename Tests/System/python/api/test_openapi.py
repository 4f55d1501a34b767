"""The OpenAPI document describes exactly the routes that a node has."""
import json
import os
import re
import runpy
from collections import Counter
from pathlib import Path

import pytest
from harness.client import Client
from nodes import ROOT

FLUX = os.environ["FLUX"]


@pytest.fixture(scope="module")
def document(cluster):
    return Client(cluster.nodes[0].url).get("/openapi.json")


@pytest.fixture
def operations(document):
    return {f"{method.upper()} {path}": operation for path, item in document["paths"].items() for method, operation in item.items()}


def test_an_operation_has_its_access_and_its_tag(operations):
    assert operations["GET /gateway/bot"]["tags"] == ["Server"]
    assert operations["GET /admin/users"]["security"] == [{"person": []}, {"cookie": []}]
    assert operations["GET /gateway/bot"]["security"] == [{"bot": []}]


def test_an_operation_has_its_permissions_errors_and_rules(operations):
    operation = operations["POST /guilds/{guild}/bulk-ban"]
    assert operation["x-permissions"] == ["BAN_MEMBERS", "MANAGE_GUILD"]
    assert 500000 in operation["x-error-codes"] and "failed_users" in operation["description"]


def test_names_are_unique_and_references_resolve(document, operations):
    assert [name for name, count in Counter(one["operationId"] for one in operations.values()).items() if count > 1] == []
    referenced = set(re.findall(r'"#/components/schemas/(\w+)"', json.dumps(document)))
    assert referenced == set(document["components"]["schemas"])


def test_the_web_clients_types_are_those_of_the_document(document):
    routes = runpy.run_path(str(Path(__file__).parents[4] / "web/tools/routes.py"))
    assert routes["TARGET"].read_text().splitlines() == routes["typescript"](document).splitlines(), "run web/tools/routes.py PATH_OF_FLUX"


def test_the_reference_is_that_of_the_code(document):
    for file, text in runpy.run_path(str(ROOT / "scripts/reference"))["pages"](FLUX, document).items():
        assert file.read_text().splitlines() == text.splitlines(), "run scripts/reference PATH_OF_FLUX"
