"""The routes that the driver leaves out, by reason. A path stands for all its methods, and * for any text."""
from fnmatch import fnmatchcase

from operations import OPERATIONS

EXEMPT = {
    "It changes nothing.": """
        /channels/events /guilds/{guild}/permissions/* /moves/preview /users/@me/push/test /auth/home/counts /oauth2/remote/unread
        /users/@me/home/watch""",
    "It makes or ends a login, a token or a key. No client's cache holds those.": """
        /auth/login /auth/logout /auth/refresh /auth/sessions/logout /auth/mfa/totp /auth/passkey/* /auth/forgot /auth/verify/resend
        /users/@me/tokens* /auth/home/start /auth/home/revoke /users/@me/home/link /auth/home/logout /users/@me/home/confirm
        /auth/oidc/start /users/@me/oidc/* /users/@me/mfa/codes /users/@me/mfa/passkey* /users/@me/push /users/@me/calendar /users/@me/archive
        /oauth2/token* /applications/{application}/secret /applications/{application}/bot/reset /admin/users/{user}/logout
        /admin/users/{user}/password""",
    "What it changes is in no READY: clients fetch it when they show it.": """
        /applications/{application}/emojis* PUT:/applications/*/commands POST:/applications/*/guilds/{guild}/commands
        /applications/*/commands/{command} /users/@me/notices/{notice} /admin/announcement /admin/address-bans /admin/log-level
        /channels/{channel}/uploads /users/@me/uploads/*
        /admin/settings /admin/files/quota /admin/reports/{report} /channels/{channel}/stream-preview""",
    "The scene gives four people a home, whose counts are compared with their rails. test_homes.py tries the event of a change.":
        "/auth/home/finish /users/@me/home/unlink /users/@me/home/recovery /admin/homes/rename",
    "It concerns an account that has no session yet.": "/admin/users /admin/registrations*",
    "It needs mail, an identity provider or an authenticator, which the driver lacks. It changes only the caller's own account.":
        "/auth/verify /auth/reset /auth/oidc/finish /users/@me/passkeys*",
    "It needs Discord, which the driver lacks. test_move_by_token.py, test_bridge.py and test_proofs.py try it.":
        "/moves /moves/{guild} /moves/{guild}/check /guilds/{guild}/bridge /guilds/{guild}/proof /proofs/{code}",
}

# The GET routes whose answers are not compared across a restart.
UNSTABLE = {
    "It describes the running processes.": "/admin/online /admin/statistics /admin/log-level",
    "It follows another server.": "/users/@me/remotes",
}


def matches(route, table):
    method, path = route.split()
    return any(fnmatchcase(f"{method}:{path}" if ":" in one else path, one) for patterns in table.values() for one in patterns.split())


def check_table(routes):
    changing = {route for route in routes if not route.startswith("GET ")}
    entries = {one.route for one in OPERATIONS if " /" in one.route}
    missing = sorted(route for route in changing - entries if not matches(route, EXEMPT))
    assert not missing, f"These routes need an entry in operations.py, or a reason in exempt.py: {missing}"
    unknown = sorted(entries - changing) + [
        one for one in " ".join(EXEMPT.values()).split() if not any(matches(route, {"": one}) for route in changing - entries)]
    assert not unknown, f"These entries and exemptions have no route: {unknown}"
