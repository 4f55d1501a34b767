"""Searching messages."""


def search(who, place, content="", **filters):
    return who.get(f"{place}/messages/search", params={"content": content, **filters})


def found(who, place, content="", **filters):
    answer = search(who, place, content, **filters)
    assert answer["total_results"] == len(answer["messages"]) and all(hit["hit"] for hit, in answer["messages"])
    assert search(who, place, content, exact_total=False, **filters)["messages"] == answer["messages"]
    return [hit["content"] for hit, in answer["messages"]]
