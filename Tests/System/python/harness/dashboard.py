"""An application that signs people in through OAuth2, with the person's side of the consent page as plain requests."""
from urllib.parse import parse_qsl, urlencode, urlsplit

from harness.client import Client

REDIRECT = "https://dashboard.example/callback"


def parameters(location):
    return dict(parse_qsl(urlsplit(location).query))


class Dashboard:
    def __init__(self, owner, application=None, **settings):
        self.owner, self.url = owner, owner.url
        self.id = application or owner.post("/applications", {"name": "Dashboard"})["id"]
        owner.patch(f"/applications/{self.id}", {"redirect_uris": [REDIRECT], **settings})
        self.secret = owner.post(f"/applications/{self.id}/secret")["secret"]

    def link(self, scope="identify", **more):
        query = {"client_id": self.id, "response_type": "code", "redirect_uri": REDIRECT, "scope": scope, **more}
        return "/oauth2/authorize?" + urlencode({name: value for name, value in query.items() if value is not None}, doseq=True)

    def code(self, person, scope="identify", answer=None, **more):
        return parameters(person.post(self.link(scope, **more), answer or {})["location"])["code"]

    def ask(self, path="/oauth2/token", url=None, **form):
        """The token endpoint's whole answer. None leaves a field out."""
        form = {"client_id": self.id, "client_secret": self.secret, **form}
        return Client(url or self.url).request("POST", path, data={name: value for name, value in form.items() if value is not None})

    def exchange(self, code, **more):
        return self.ask(**{"grant_type": "authorization_code", "code": code, "redirect_uri": REDIRECT, **more})

    def refresh(self, bearer, **more):
        return self.ask(grant_type="refresh_token", refresh_token=bearer.tokens["refresh_token"], **more)

    def bearer(self, answer):
        """A client with the access token of an answer, which it keeps as `tokens`."""
        assert answer.is_success, answer.text
        client = Client(self.url, "Bearer " + answer.json()["access_token"])
        client.tokens = answer.json()
        return client

    def sign_in(self, person, scope="identify", answer=None):
        return self.bearer(self.exchange(self.code(person, scope, answer)))

    def own_token(self, scope):
        return self.bearer(self.ask(grant_type="client_credentials", scope=scope))
