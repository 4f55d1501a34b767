"""Refusals as `Client.refusal` gives them, and the fields that a form's error names."""

WRONG_CODE, BAD_TICKET, BAD_FORM = (400, 60008), (400, 50014), (400, 50035)


def fields(who, method, path, body=None):
    answer = who.request(method, path, body)
    assert (answer.status_code, answer.json()["code"]) == (400, 50035), answer.text
    return list(answer.json()["errors"])
