"""The common reasons why the access test or the driver leaves a route out."""
from entries import Skip

# Of the access test.
OWN_ACCOUNT = Skip("It concerns only the caller's own account.")
SAME_FOR_ALL = Skip("It is the same for everybody.")
ADMINISTRATORS = Skip("It is for the server's administrators; test_access.py tries every such route without that right.")
BY_TOKEN = Skip("Its token or code is the permission, and no member owns that.")
OWN_APPLICATION = Skip("It concerns only the caller's own application.")
ALWAYS_EMPTY = Skip("Flux lacks the feature, so the response is always empty.")

# Of the driver.
CHANGES_NOTHING = Skip("It changes nothing.")
CREDENTIAL = Skip("It makes or ends a login, a token or a key. No client's cache holds those.")
NOT_IN_READY = Skip("What it changes is in no READY: clients fetch it when they show it.")
NOT_MADE = Skip("The driver makes nothing that it could be asked about.")
