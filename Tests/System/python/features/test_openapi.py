"""The OpenAPI document describes exactly the routes that a node has."""
import json
import re
from collections import Counter

import pytest
from client import Client


@pytest.fixture(scope="module")
def document(cluster):
    return Client(cluster.nodes[0].url).get("/openapi.json")


@pytest.fixture
def operations(document):
    return {f"{method.upper()} {path}": operation for path, item in document["paths"].items() for method, operation in item.items()}


def test_routes_and_descriptions_match(operations):
    """The route table gives an operation its `security`, and Sources/Node/API/OpenAPI its `summary`."""
    undescribed = [route for route, operation in operations.items() if "summary" not in operation]
    unrouted = [route for route, operation in operations.items() if "security" not in operation]
    assert not undescribed + unrouted, f"without a description: {undescribed}; without a route: {unrouted}"
    assert operations["GET /gateway/bot"]["security"] == [{"bot": []}]


def test_names_are_unique_and_references_resolve(document, operations):
    assert [name for name, count in Counter(one["operationId"] for one in operations.values()).items() if count > 1] == []
    referenced = set(re.findall(r'"#/components/schemas/(\w+)"', json.dumps(document)))
    assert referenced == set(document["components"]["schemas"])
